// The controls of "Compare versions". They choose the options --as and --set of mc replay, and show that command.
import { action, chip, download, el, prose, sentence, show } from './dom.js';
import { constantText } from './labels.js';

/**
 * behindOf returns the controls of the comparison screen s. After an error, s has no answer.
 * @param {object} s
 * @returns {Array<HTMLElement|false>}
 */
export function behindOf(s) {
  const { answer, setting } = s;
  const { as, set = {} } = (answer || s.state).change;
  const go = (change) => s.app.go({ ...s.state, change });
  const assign = (name, value) => {
    const others = Object.entries(set).filter(([other]) => other !== name);
    go({ as, set: Object.fromEntries(value === undefined ? others : [...others, [name, value]]) });
  };
  const chooseVersion = (name) => {
    s.unchecked.clear();
    go({ as: name });
  };
  const toggle = (d, isChecked) => {
    if (!isChecked) s.unchecked.set(d.name, set[d.name]);
    assign(d.name, isChecked ? s.unchecked.get(d.name) : d.value);
  };
  const list = differingConstants(setting, answer?.differ, set);
  const idle = list.filter((d) => d.idle);
  const hasNoSingleCause = answer?.parting >= 0 && list.length > 1 && !list.some((d) => d.parts);
  return [
    el('h2', { id: 'heading-behind', tabindex: '-1' }, 'Constants that differ'),
    el('div', { class: 'behind-heads' }, versionChooser(setting, as, chooseVersion), oneMore(setting, list, assign)),
    answer?.command && commandLine(s, answer.command),
    hasNoSingleCause &&
      el('p', {}, 'The two versions differ in several constants, and no single one explains the different result. The result changes only when several of the constants below change together.'),
    answer && list.length === 0 && el('p', { class: 'dim' }, 'Both versions use the same constants.'),
    switchList(list.filter((d) => !d.idle), toggle),
    idle.length > 0 && el('details', {}, el('summary', {}, `Constants with no effect in this configuration (${idle.length})`), switchList(idle, toggle)),
  ];
}

/**
 * differingConstants lists the constants that differ, and those that the reader has set. The cause of the divergence comes first.
 * @param {object} setting
 * @param {object[]|undefined} differ
 * @param {Object<string, string>} set
 * @returns {object[]}
 */
function differingConstants(setting, differ = [], set) {
  const isOnlySet = (c) => c.name in set && c.name !== setting.variant && !differ.some((d) => d.name === c.name);
  const assigned = setting.constants.filter(isOnlySet).map((c) => ({ ...c, other: set[c.name], off: set[c.name] === c.value }));
  const rank = (d) => (d.parts ? 0 : 1);
  return [...differ, ...assigned].sort((a, b) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1));
}

/**
 * @param {object} setting
 * @param {string|undefined} as
 * @param {function(string): void} choose
 * @returns {?HTMLElement}
 */
function versionChooser({ comparable }, as, choose) {
  if (!comparable) return null;
  const option = (name) => el('option', { value: name, selected: name === as }, name);
  const select = el(
    'select',
    { 'data-field': 'other', onchange: (e) => choose(e.target.value) },
    !as && el('option', { value: '', selected: true, disabled: true }, "the trace's own version"),
    comparable.map(({ label, names }) => el('optgroup', { label }, names.map(option))),
    as && !comparable.some(({ names }) => names.includes(as)) && option(as),
  );
  return el('label', { class: 'variant' }, el('span', {}, 'Compare with'), select);
}

/**
 * commandLine shows the equivalent command, and offers the trace that it reads.
 * @param {object} s
 * @param {{text: string, download?: string, whole?: boolean}} command
 * @returns {HTMLElement}
 */
function commandLine(s, { text, download: file, whole }) {
  const question = { op: 'save', format: 'json', place: s.state.place, steps: s.state.steps, whole };
  const problem = el('span', { class: 'error', role: 'alert' });
  const save = () =>
    s.app.ask(question).then(
      (saved) => download(file, saved.type, saved.text),
      (e) => show(problem, [sentence(e.message)]),
    );
  const button = file && action('download-trace', { onclick: save }, `Download ${file}`);
  return el('p', { class: 'command' }, 'In a terminal: ', el('code', { 'data-command': true }, text), ' ', button, ' ', problem);
}

function switchList(list, toggle) {
  return list.length > 0 && el('ul', { class: 'switches' }, list.map((d) => switchOf(d, toggle)));
}

// switchOf gives a constant of the second version the value that it has in the first, or undoes that.
function switchOf(d, toggle) {
  const id = `switch-${d.name}`;
  return el(
    'li',
    { class: d.parts ? 'parts' : '' },
    el('input', {
      type: 'checkbox',
      id,
      'data-switch': d.name,
      'data-parts': Boolean(d.parts),
      checked: !d.off,
      'aria-describedby': `${id}-doc`,
      onchange: (e) => toggle(d, e.target.checked),
    }),
    el(
      'label',
      { for: id },
      el('span', { class: 'name' }, d.label || d.name),
      ' ',
      d.off ? `${d.value} in both versions` : `${d.value} → ${d.other}`,
      ' ',
      d.parts && chip('causes the divergence', 'here'),
      d.idle && chip('no effect', 'quiet'),
    ),
    el('p', { class: 'dim', id: `${id}-doc` }, prose(constantText(d))),
  );
}

// oneMore sets any other rule of the other side.
function oneMore(setting, list, set) {
  const choices = setting.constants.filter(
    (c) => c.choices && !c.idle && c.name !== setting.variant && !list.some((d) => d.name === c.name),
  );
  if (!choices.length) return null;
  return el(
    'label',
    { class: 'variant' },
    el('span', {}, 'Change a constant in the second version'),
    el(
      'select',
      {
        'data-field': 'one-more',
        onchange: (e) => {
          const [name, value] = e.target.value.split('=');
          if (name) set(name, value);
        },
      },
      el('option', { value: '' }, 'Choose a constant'),
      choices.flatMap((c) =>
        c.choices
          .filter((v) => v !== c.value)
          .map((v) => el('option', { value: `${c.name}=${v}` }, `${c.name}=${v}`)),
      ),
    ),
  );
}
