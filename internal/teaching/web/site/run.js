// The first screen: a course step by step. Its parts are filled from what is known of the
// present node of the tree; what is not known is asked for.
import { action, announce, copyLinkButton, counted, download, el, number, prose, sentence, show } from './dom.js';
import { addressOf, comparisonOf, placeKey, withSet } from './address.js';
import { branch, learn, newTree, pathOf, prune, startTitle, stepsOf, unknownFrom } from './course.js';
import { chooserOf } from './chooser.js';
import { explanationOf } from './explanation.js';
import { changedNotice, changedSteps, relocatedState, withOutcomes } from './outcomes.js';
import { pictureOf } from './picture.js';
import { afterPress } from './press.js';
import { playerOf, prefersStill, scrolledPast } from './player.js';
import { followEdits, moduleViewOf } from './module.js';
import { trayOf } from './tray.js';
import { marksOf, storyOf, treeOf } from './story.js';
import { alertsOf, claimsOf, strickenOf } from './claims.js';
import { modelFacts, rulesOf } from './rules.js';
import { searchesOf } from './searches.js';
import { glanceOf } from './glance.js';
import { publicRefs } from './labels.js';

// runScreen is the screen of one course.
export function runScreen(app) {
  const s = {
    app,
    state: app.state,
    setting: null,
    key: '',
    node: null,
    at: 0,
    halt: null,
    turn: 0,
    title: 'Step by step',
  };
  app.kept.trees ||= new Map();
  app.kept.settings ||= new Map();
  parts(s);
  const narrow = matchMedia('(max-width: 1100px)');
  const arrange = () => {
    if (!narrow.matches) return s.right.prepend(s.searches.root, s.tray.root);
    // The explanation grows when its fix arrives, which must not move the buttons of the search.
    (s.setting?.module ? s.scene : s.alert).after(s.searches.root);
    s.glance.root.before(s.tray.root);
  };
  narrow.addEventListener('change', arrange);
  arrange();
  return {
    root: s.root,
    get title() {
      return s.title;
    },
    update(state) {
      update(s, state);
    },
    leave() {
      s.turn++;
      s.searches.stop();
      s.player.pause();
      s.explanation.set(null);
      s.stopFollowing?.();
      narrow.removeEventListener('change', arrange);
    },
    home() {
      s.tools.querySelector('.menu')?.replaceWith(saveMenu(s));
    },
    key(e) {
      keys(s, e);
    },
  };
}

// parts makes the empty screen.
function parts(s) {
  const goTo = (steps, at, place = s.state.place) => {
    const isSameTrace = steps === s.state.steps && place === s.state.place;
    s.player.pause();
    s.app.go({ ...s.state, place, steps, at, outcomes: isSameTrace ? s.state.outcomes : [] });
  };
  s.go = goTo;
  s.take = (name) => {
    const same = s.state.steps[s.at] === name && !s.halt;
    goTo(same ? s.state.steps : [...s.state.steps.slice(0, s.at), name], s.at + 1);
  };
  s.seek = (properties) => seek(s, properties);
  s.head = el('header', { class: 'head' });
  s.alert = el('div', { class: 'alerts' });
  s.explanation = explanationOf(s.app, (i) => goTo(s.state.steps, i));
  s.tools = el('div', { class: 'tools', role: 'group', 'aria-label': 'Trace controls' });
  s.told = el('div', { class: 'told' });
  s.stage = el('div', { class: 'stage' });
  s.player = playerOf((at) => s.app.go({ ...s.state, at }, true), () => 1700);
  s.chooser = chooserOf(s.take, () => s.picture.select(''));
  s.picture = pictureOf('Participants', (name) => {
    s.player.pause();
    s.picture.select(name);
    s.chooser.open(name, s.node.at.possible, s.node.event.picture.nodes);
  });
  s.stage.append(s.picture.root);
  s.allFields = el('input', { type: 'checkbox', 'data-field': 'all-fields', onchange: () => drawState(s, false) });
  s.fieldSwitch = el('label', { class: 'all-fields' }, s.allFields, ' Show all fields');
  s.player.root.append(s.fieldSwitch);
  s.player.root.hidden = true;
  s.words = el('div', { class: 'told' });
  s.tray = trayOf(s.take);
  s.story = storyOf((i) => goTo(s.state.steps, i));
  s.tries = treeOf((node) => goTo(stepsOf(node), node.depth));
  s.claims = claimsOf(s.seek);
  s.glance = glanceOf((i) => goTo(s.state.steps, i));
  s.rules = rulesOf(
    (name, value) => s.app.go({ ...s.state, place: withSet(s.state.place, name, value) }),
    () => resetConstants(s),
  );
  s.searches = searchesOf(s.app, {
    take(...where) {
      goTo(...where);
      revealPicture(s);
    },
    step(...where) {
      s.searchTop = s.searches.root.getBoundingClientRect().top;
      goTo(...where);
    },
    here: () => ({ place: s.place, steps: stepsOf(s.node), setting: s.setting }),
    found: (steps, place) => playFound(s, steps, place),
  });
  s.scene = el('section', { class: 'card scene', 'aria-label': 'Current state' }, s.told, s.stage, s.chooser.root, s.player.root, s.words);
  s.right = el('div', { class: 'right' }, s.tray.root, s.rules.root);
  s.module = moduleViewOf(s);
  s.root = el(
    'div',
    { class: 'run' },
    s.head,
    s.tools,
    el(
      'div',
      { class: 'columns' },
      el(
        'div',
        { class: 'left' },
        s.scene,
        s.alert,
        s.explanation.root,
        s.glance.root,
        el('div', { class: 'pair' }, s.story.root, s.claims.root),
        s.tries.root,
      ),
      s.right,
    ),
  );
}

// update shows a state: at once if everything about it is known.
async function update(s, asked) {
  const turn = ++s.turn;
  s.state = asked;
  s.app.busy(true); // until it is drawn
  try {
    const state = await relocatedState(s.app, asked);
    if (turn !== s.turn) return;
    s.key = placeKey(state.place);
    const setting = s.app.kept.settings.get(s.key) || (await s.app.ask({ op: 'place', brief: true, place: state.place }));
    s.app.kept.settings.set(s.key, setting);
    if (turn !== s.turn) return;
    const found = await locate(s, state);
    await afterPress(); // A click on a button can change a constant, because the field loses the focus.
    if (turn !== s.turn) return;
    Object.assign(s, found, { setting, place: state.place });
    if (setting.module) replaceState(s, withOutcomes(s.app, state, lastNode(s, state)));
    if (s.reloaded === asked) s.reloaded = s.state;
    render(s);
  } catch (e) {
    if (turn === s.turn) refusedPlace(s, e);
  } finally {
    s.app.busy(false);
    if (turn === s.turn && (s.setting ? s.setting.revision : document.documentElement.dataset.engine === 'server'))
      s.stopFollowing ||= followEdits(s.app, () => s.setting?.revision, () => reload(s));
  }
}

// replaceState corrects the address without adding an entry to the history.
function replaceState(s, state) {
  s.state = s.app.state = state;
  history.replaceState(null, '', addressOf(state));
  s.app.redrawBar();
}

// lastNode returns the node at which the trace of a state ends or stops.
function lastNode(s, state) {
  return s.halt ? s.node : branch(s.tree, state.steps);
}

// reload forgets what it knows of an edited module, and replays the trace as far as it can.
async function reload(s) {
  s.app.kept.trees.clear();
  s.app.kept.settings.clear();
  s.app.kept.located = null;
  s.searches.clear();
  s.explanation.set(null);
  s.lost = await lostConstants(s);
  const { place } = s.state;
  const set = Object.fromEntries(Object.entries(place.set || {}).filter(([name]) => !s.lost.constants.includes(name)));
  replaceState(s, { ...s.state, place: { ...place, set } });
  s.reloaded = s.state;
  await update(s, s.state);
}

/**
 * lostConstants returns the reader's constants that the edited module lacks, and whether the module is valid without any of them.
 * @param {object} s
 * @returns {Promise<{isValid: boolean, constants: string[]}>}
 */
async function lostConstants({ app, state: { place } }) {
  const plain = await app.ask({ op: 'place', brief: true, place: { ...place, set: {}, start: 0 } }).catch(() => null);
  const isLost = (name) => plain && !plain.constants.some((c) => c.name === name);
  return { isValid: Boolean(plain), constants: Object.keys(place.set || {}).filter(isLost) };
}

// locate finds the node of a state in the tree of its place, and learns what is not known.
async function locate(s, state) {
  const trees = s.app.kept.trees;
  const tree = trees.get(s.key) || newTree();
  trees.set(s.key, tree);
  let node = branch(tree, state.steps.slice(0, state.at));
  let halt = null;
  let ahead = null;
  if (!node.at) {
    ahead = await foresee(s, state, tree);
    const answer = await s.app.ask({ op: 'at', place: state.place, steps: stepsOf(node), from: unknownFrom(node), brief: true });
    halt = answer.halt || null;
    if (halt) {
      const stuck = branch(tree, state.steps.slice(0, halt.step));
      if (!stuck.event) prune(stuck);
      node = branch(tree, state.steps.slice(0, halt.step - 1));
    }
    learn(node, answer, node.depth + 1 - answer.steps.length);
  }
  return { tree, node, at: node.depth, halt, ahead };
}

// foresee learns the steps of a copied address that were undone, so that they are told as
// they were to whoever undid them; it returns the step at which the course stops, if any.
async function foresee(s, state, tree) {
  const end = branch(tree, state.steps);
  if (end.event || end.depth <= state.at) return null;
  const answer = await s.app.ask({ op: 'at', place: state.place, steps: state.steps, from: unknownFrom(end), brief: true });
  const reached = answer.halt ? branch(tree, state.steps.slice(0, answer.halt.step - 1)) : end;
  learn(reached, answer, reached.depth + 1 - answer.steps.length);
  return answer.halt;
}

// refusedPlace says why a place or a course cannot be shown, and leads back.
function refusedPlace(s, error) {
  const isEdit = s.reloaded === s.state;
  const hasConstants = Object.keys(s.state.place.set || {}).length > 0;
  const back = !isEdit && action('back', { onclick: () => history.back() }, 'Go back');
  const reset = hasConstants && action('reset-rules', { onclick: () => resetConstants(s) }, 'Reset the constants');
  const remedy =
    isEdit && !s.lost.isValid
      ? el('p', {}, 'The edited module has an error, so this page still shows the earlier version. Correct the error and save again.')
      : el('p', { class: 'buttons' }, back, reset);
  show(s.alert, [el('div', { class: 'alert bad', role: 'alert' }, el('p', { 'data-error': true }, error.message), remedy)]);
}

function resetConstants(s) {
  s.app.go({ ...s.state, place: { ...s.state.place, set: undefined } });
}

function render(s) {
  const { node, setting, state } = s;
  const whole = lastNode(s, state);
  const changed = changedSteps(state, whole);
  s.title = setting.title;
  document.title = `${setting.title} · mc`;
  show(s.head, headOf(s));
  show(s.tools, toolsOf(s), '#heading-tray');
  const halt = s.halt || (setting.module && s.ahead);
  show(s.alert, [
    s.reloaded === state && el('p', { class: 'alert', 'data-reloaded': true, role: 'status' }, reloadedText(halt || changed.length > 0, s)),
    changed.length > 0 && changedNotice(changed),
    halt && haltOf(halt, setting),
    node.at.failure && el('div', { class: 'alert bad', role: 'alert' }, el('p', { 'data-error': true }, node.at.failure)),
    alertsOf(node.at.claims, setting),
    whole.at?.cycle && cycleOf(whole.at.cycle),
  ]);
  explainTrace(s, whole);
  show(s.told, [el('h2', {}, node.depth ? `Step ${node.depth} · ${node.event.title}` : startTitle(node)), setting.module && toldOf(node, setting)]);
  show(s.words, setting.module ? [] : toldOf(node, setting));
  const names = (node.event.view.lanes || []).map((l) => l.name);
  layOut(s, setting.module);
  if (setting.module) {
    s.module.fill(node, whole);
  } else {
    s.story.fill(node, whole);
  }
  drawState(s, Boolean(s.drawn) && node.parent === s.drawn);
  s.player.set(s.at, whole.depth);
  s.player.root.hidden = !node.event.picture;
  s.tray.fill(node.at, names, setting.module);
  s.glance.fill(node, whole);
  s.tries.fill(s.tree, node);
  s.claims.fill(node.at.claims, setting, whole.at?.cycle?.property);
  if (s.ruled !== setting) {
    s.rules.fill(setting, Boolean(state.place.set && Object.keys(state.place.set).length));
    s.app.redrawBar();
  }
  s.ruled = setting;
  s.searches.follow();
  // The cards above the search change their height, but its button must stay under the pointer.
  if (s.searchTop !== undefined) scrollBy(0, s.searches.root.getBoundingClientRect().top - s.searchTop);
  s.searchTop = undefined;
  announce(node.depth ? `Step ${node.depth}: ${node.event.words || node.event.title}` : startTitle(node));
}

/**
 * explainTrace explains the most important violation of the trace, even if later steps have undone it.
 * @param {object} s
 * @param {object} whole the last node of the trace
 */
async function explainTrace(s, whole) {
  const violatedAt = (node) => (node.event?.broken || []).map((c) => c.name);
  const properties = [...new Set(pathOf(whole).flatMap(violatedAt))];
  if (properties.length === 0 && !whole.at?.cycle) return s.explanation.set(null);
  await s.explanation.ask({ place: s.state.place, steps: stepsOf(whole), properties });
  const stated = s.setting.module || whole.at?.cycle || violatedAt(s.node).includes(s.explanation.account?.violated);
  s.explanation.root.classList.toggle('stated', Boolean(stated));
}

// drawState shows the picture of the present node, if it has one.
function drawState(s, animate) {
  const { picture } = s.node.event;
  s.drawn = s.node;
  s.chooser.close();
  if (!picture) return;
  const stricken = strickenOf(s.node.at.claims, s.setting, picture.nodes.map((n) => n.name));
  s.fieldSwitch.hidden = !picture.nodes.some((n) => n.facts?.some((f) => f.detail));
  s.picture.show(picture, { animate, stricken, details: s.allFields.checked ? 'all' : 'changed' });
}

function revealPicture(s) {
  if (s.picture.root.isConnected) s.picture.root.scrollIntoView({ block: 'nearest' });
}

// playFound makes a trace that a search found the rest of the present trace, and plays it.
function playFound(s, steps, place) {
  if (!steps.slice(0, s.at).every((name, i) => name === s.state.steps[i]) || steps.length < s.at) return;
  s.go(steps, s.at, place);
  if (!s.node.event.picture) return;
  s.player.set(s.at, steps.length);
  revealPicture(s);
  if (!prefersStill()) s.player.play(true);
}

// layOut gives a TLA+ module its own list of steps, in a column beside the state.
function layOut(s, isModule) {
  if (s.root.classList.contains('module') === Boolean(isModule)) return;
  if (s.root.classList.toggle('module')) {
    s.root.querySelector('.columns').prepend(s.module.steps);
    s.stage.replaceChildren(s.module.diagram, s.module.state);
    s.scene.before(s.alert, s.explanation.root);
    s.story.root.remove();
    s.rules.root.before(s.claims.root);
  } else {
    s.module.steps.remove();
    s.stage.replaceChildren(s.picture.root);
    s.scene.after(s.alert, s.explanation.root);
    s.root.querySelector('.pair').append(s.story.root, s.claims.root);
  }
}

function reloadedText(isOtherRun, { state, lost }) {
  if (lost.constants.length > 0) return `The module changed and no longer has ${lost.constants.join(' or ')}, so your value for it no longer applies.`;
  if (isOtherRun || !state.steps.length) return 'The module changed and was reloaded.';
  return 'The module changed and was reloaded. Every step of the trace is still enabled and has the same outcome.';
}

function headOf(s) {
  const { setting, state } = s;
  return [
    el('h1', {}, setting.title),
    el('p', { class: 'meta' }, modelFacts(setting)),
    setting.about && el('details', { class: 'about' }, el('summary', {}, 'About'), el('p', {}, prose(setting.about))),
    setting.steps &&
      !state.steps.length &&
      el(
        'p',
        { class: 'offer' },
        `This spec includes a script, a predefined sequence of ${counted(setting.steps.length, 'step')}. `,
        action('schedule', { onclick: () => s.go(setting.steps, setting.steps.length) }, 'Run the whole script'),
        ' ',
        action('schedule-first', { onclick: () => s.go(setting.steps, 1) }, 'Run the first step'),
      ),
  ];
}

function toolsOf(s) {
  const { state, setting } = s;
  const more = !s.halt && s.at < state.steps.length;
  const target = searchTarget(setting);
  return [
    action('undo', { disabled: s.at === 0, title: 'Undo (Backspace)', onclick: () => undo(s) }, '← Undo'),
    action('redo', { disabled: !more, title: 'Redo (Shift+Backspace)', onclick: () => redo(s) }, 'Redo →'),
    action('restart', { disabled: s.at === 0, onclick: () => s.go(state.steps, 0) }, 'Go to the initial state'),
    setting.starts > 1 && startChooser(s),
    target && action('seek', { class: 'primary', onclick: () => seek(s, null) }, `Find ${target} from this state`),
    !setting.steps && action('check', { onclick: () => check(s) }, 'Check all states'),
    setting.constants.length > 0 &&
      !setting.module &&
      action('worlds', { onclick: () => s.app.go(comparisonOf({ ...state, at: s.at })) }, 'Compare versions'),
    saveMenu(s),
    copyLinkButton(),
  ];
}

// searchTarget names what the main search button looks for, or returns '' if there is nothing.
function searchTarget(setting) {
  if (setting.lost?.length) return 'data loss';
  return !setting.impacts.length && setting.claims.some((c) => !c.goal && !c.asked) ? 'a violation' : '';
}

// startChooser begins a new trace in one of several initial states, which users count from 1.
function startChooser(s) {
  return el(
    'label',
    { class: 'start-chooser' },
    'Initial state ',
    el('input', {
      type: 'number',
      'data-field': 'start',
      required: true,
      min: 1,
      max: s.setting.starts,
      value: (s.state.place.start || 0) + 1,
      onchange: (e) => e.target.reportValidity() && s.go([], 0, { ...s.state.place, start: e.target.valueAsNumber - 1 }),
    }),
    ` of ${number(s.setting.starts)}`,
  );
}

function toldOf(node, setting) {
  const e = node.event;
  const refs = publicRefs(e.ref?.split(', ')).join(', ');
  return [
    e.words && el('p', { class: 'words' }, e.words, refs && el('span', { class: 'dim' }, ` See ${refs}.`)),
    setting.module && e.ref && el('p', { class: 'dim' }, `This action is defined at ${e.ref}.`),
    marksOf(e),
  ];
}

// cycleOf describes a trace that ends in a cycle or in stuttering.
function cycleOf(cycle) {
  return el(
    'div',
    { class: 'alert bad', 'data-cycle': String(cycle.start || 0), role: 'group', 'aria-label': 'The trace never ends' },
    cycle.property && el('p', {}, el('strong', {}, 'This trace violates the property '), el('span', { class: 'name' }, cycle.property), '.'),
    cycle.sentences.map((text) => el('p', {}, text)),
  );
}

function haltOf(halt, setting) {
  return el(
    'div',
    { class: 'alert warn', 'data-halt': halt.step, role: 'group', 'aria-label': 'The trace stops' },
    el(
      'p',
      {},
      el('strong', {}, `The trace stops before step ${halt.step}. `),
      setting.module ? 'The action ' : 'With these constants, the action ',
      el('span', { class: 'name' }, halt.name),
      ' is not enabled',
      halt.why ? `: ${halt.why}.` : '.',
    ),
  );
}

function undo(s) {
  if (s.at > 0) s.go(s.state.steps, s.at - 1);
}

function redo(s) {
  if (!s.halt && s.at < s.state.steps.length) s.go(s.state.steps, s.at + 1);
}

// keys are those of the screen: Backspace and the arrows go along the course, a digit takes
// a step of the tray, / looks for one that cannot be taken.
function keys(s, e) {
  if (!s.node || e.ctrlKey || e.metaKey || e.altKey) return;
  const along = !e.target.closest('[tabindex="0"]'); // what scrolls needs the arrows itself
  if (e.key === 'Backspace') (e.shiftKey ? redo : undo)(s);
  else if (e.key === 'ArrowLeft' && along) undo(s);
  else if (e.key === 'ArrowRight' && along) redo(s);
  else if (e.key === ' ' && s.node.event.picture) return s.player.key(e);
  else if (e.key.startsWith('Page') && along && s.node.event.picture && s.state.steps.length > 0 && !scrolledPast(s.scene)) return s.player.key(e);
  else if (e.key === '/') s.tray.find();
  else if (!/^[1-9]$/.test(e.key) || !s.tray.press(Number(e.key))) return;
  e.preventDefault();
}

function seek(s, properties) {
  const question = { op: 'seek', place: s.place, steps: stepsOf(s.node) };
  if (properties) question.properties = properties;
  else question.impacts = s.setting.lost;
  s.searches.start(question, properties ? `Trace for ${properties.join(', ')}` : `Trace to ${searchTarget(s.setting)}`);
}

function check(s) {
  s.searches.start({ op: 'check', place: s.place }, 'Check of all states');
}

function saveMenu(s) {
  const formats = (s.app.home.formats || []).filter((f) => !(s.setting.module && f.name === 'script'));
  const menu = el(
    'details',
    { class: 'menu' },
    el('summary', {}, 'Export trace'),
    el(
      'div',
      { class: 'menu-items' },
      formats.map((f) =>
        action(
          'save',
          {
            'data-format': f.name,
            onclick: async () => {
              menu.open = false;
              try {
                const saved = await s.app.ask({
                  op: 'save',
                  place: s.state.place,
                  steps: s.state.steps.slice(0, s.at),
                  format: f.name,
                  watch: f.name === 'html' ? s.state.watch : [],
                });
                download(saved.name, saved.type, saved.text);
                if (saved.note) s.alert.prepend(el('p', { class: 'alert', role: 'status' }, saved.note));
              } catch (e) {
                refusedPlace(s, e);
              }
            },
          },
          el('b', { class: 'line' }, f.name),
          sentence(f.doc),
        ),
      ),
    ),
  );
  return menu;
}
