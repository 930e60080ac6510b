// Searches from the current state, and checks of all states. One search runs at a time.
// A result appears only with the model and the state for which it was computed.
import { action, announce, card, chip, counted, el, number, show, singleClick, weight } from './dom.js';
import { placeKey } from './address.js';
import { propertyLabel, witnessText } from './claims.js';
import { impactLabel } from './labels.js';

/**
 * A Position is a state of the trace screen.
 * @typedef {{place: object, steps: string[], setting: object}} Position
 */

// modelKey identifies a model with its constants and the content of its files.
function modelKey({ place, setting }) {
  return `${placeKey({ ...place, start: 0, property: '', lasso: null })} ${setting.revision}`;
}

// appliesTo reports whether a result of the same model describes a position. A check describes
// every state, and a trace describes the states along it.
function appliesTo({ op, from, answer }, now) {
  if (op === 'check') return true;
  const full = answer?.failure?.steps || [...from.steps, ...(answer?.steps || [])];
  const hasSameStart = (from.place.start || 0) === (now.place.start || 0);
  return hasSameStart && now.steps.length >= from.steps.length && now.steps.every((name, i) => name === full[i]);
}

/**
 * searchesOf returns an empty panel. Its start(question, title) runs a search, and its follow() shows the result for a new position.
 * @param {object} app
 * @param {object} screen
 * @param {function(string[], number, object=): void} screen.take goes to a step of a trace, optionally at another place
 * @param {function(string[], number, object=): void} screen.step is take, but keeps the panel at its position in the window
 * @param {function(): Position} screen.here
 * @param {function(string[], object=): void} screen.found receives a new trace that starts at the current position, and its place if that differs
 */
export function searchesOf(app, screen) {
  const { take, here, found } = screen;
  const body = el('div', {});
  const root = card('search', 'Search', { hidden: true }, body);
  let results = (app.kept.searches ||= []); // the latest first
  let running = null;

  // A trace that needs other constants leads to another model, where its result stays on screen.
  const isOfModel = ({ from, answer }) => [from.place, answer?.place].some((place) => place && modelKey({ ...from, place }) === modelKey(here()));
  const keep = (list) => (results = app.kept.searches = list);
  function draw(title, content) {
    root.hidden = false;
    root.querySelector('h2').textContent = title;
    show(body, content, '#heading-search');
  }
  function stop() {
    running?.request.cancel();
    running = null;
  }
  // clear ends the search, and hides the panel until follow finds a result for the model on screen.
  function clear() {
    stop();
    root.hidden = true;
  }
  function close() {
    keep(results.filter((result) => !isOfModel(result)));
    root.hidden = true;
    document.getElementById('heading-tray')?.focus({ preventScroll: true });
  }
  function follow() {
    if (running && !isOfModel(running)) stop();
    if (running) return;
    const own = results.filter(isOfModel);
    const result = own.find((r) => appliesTo(r, here()));
    if (result) draw(result.title, resultOf(result, here(), screen, close));
    else if (own.length > 0) draw('Search', elsewhereOf(own[0].from, take, close));
    else root.hidden = true;
  }
  async function start(question, title) {
    stop();
    const progress = progressOf(() => request.cancel());
    const request = app.carrier.ask(question, progress.tell);
    const search = (running = { op: question.op, title, from: here(), request });
    draw(title, [progress.root]);
    root.querySelector('h2').focus({ preventScroll: true });
    const outcome = await request.then((answer) => ({ answer }), (error) => ({ error }));
    if (running !== search) return;
    running = null;
    keep([{ ...search, ...outcome }, ...results]);
    follow();
    if (!appliesTo(search, here()) || !outcome.answer) return;
    announce(outcome.answer.says);
    if (outcome.answer.found && outcome.answer.steps.length) found([...search.from.steps, ...outcome.answer.steps], outcome.answer.place);
  }
  return { root, follow, start, stop, clear };
}

function resultOf(result, now, screen, drop) {
  const { op, answer, error, from } = result;
  if (error) return [el('p', { class: 'error', 'data-error': true }, error.cancelled ? 'The search was canceled.' : error.message), dropButton(drop)];
  if (answer.failure) return failureOf(answer.failure, now.place, screen.take, drop);
  return op === 'check' ? checkedOf(answer, from.setting, screen.take, drop) : soughtOf(answer, from, now.steps, screen, drop);
}

/**
 * failureOf shows the error that has ended a search, such as a failed assertion, and offers the trace that leads to it.
 * @param {{error: string, steps: string[], start?: number}} failure
 * @param {object} place
 * @param {function(string[], number, object=): void} take
 * @param {function(): void} drop
 * @returns {HTMLElement[]}
 */
function failureOf({ error, steps, start }, place, take, drop) {
  const onclick = () => take(steps, steps.length, { ...place, start, lasso: undefined });
  const button = action('show-failure', { class: 'primary', onclick }, `Show the ${steps.length}-step trace`);
  return [el('p', { class: 'error', 'data-error': true }, error), el('p', { class: 'buttons' }, button, dropButton(drop))];
}

// elsewhereOf leads back to the state of the last search, whose result says nothing about the current state.
function elsewhereOf({ place, steps }, take, drop) {
  const back = action('to-search', { onclick: () => take(steps, steps.length, place) }, 'Return to that state');
  return [el('p', { class: 'dim' }, 'The last search started in another state.'), el('p', { class: 'buttons' }, back, dropButton(drop))];
}

function dropButton(drop) {
  return action('drop', { onclick: drop }, 'Close');
}

// progressOf tells how far a search is, with the button that ends it.
export function progressOf(cancel) {
  const text = el('span', { 'data-progress': true, 'data-states': 0 }, 'Running …');
  const root = el(
    'p',
    { class: 'progress' },
    el('span', { class: 'spinner', 'aria-hidden': 'true' }),
    text,
    ' ',
    action('cancel', { onclick: cancel }, 'Cancel'),
  );
  return {
    root,
    tell(p) {
      text.setAttribute('data-states', p.states || 0);
      text.textContent = [
        p.doing,
        p.states && counted(p.states, 'state'),
        p.depth && `depth ${p.depth}`,
        p.seconds && `${p.seconds.toFixed(1)} s`,
      ]
        .filter(Boolean)
        .join(' · ');
    },
  };
}

// soughtOf offers a way that was found, as steps.
function soughtOf(answer, { steps: from, setting }, now, { take, step }, drop) {
  if (!answer.found) {
    return [
      el('div', { 'data-sought': answer.whole || answer.constrained ? 'none' : 'limit' }, el('p', {}, answer.says), dropButton(drop)),
    ];
  }
  const full = [...from, ...answer.steps];
  const taken = now.length - from.length;
  const left = answer.steps.length - taken;
  const arrived = left === 0; // The page then states the violation itself.
  const origin = taken > 0 && `The search started ${from.length ? `after step ${from.length}` : 'in the initial state'}. `;
  const rest = taken > 0 ? `Take the remaining ${counted(left, 'step')}` : `Take all ${counted(left, 'step')}`;
  // The button for one step comes first, so that no changing text moves it. At the end, it stays as a disabled button.
  const buttons = answer.steps.length > 0 && [
    action('take-one', { disabled: arrived, onclick: singleClick(() => step(full, now.length + 1, answer.place)) }, 'Take the next step'),
    !arrived && action('take-all', { class: 'primary', onclick: () => take(full, full.length, answer.place) }, rest),
  ];
  return [
    el(
      'div',
      { 'data-sought': 'found' },
      el('p', { class: 'buttons' }, buttons, dropButton(drop)),
      el('p', {}, answer.impact && [chip(impactLabel(answer.impact), weight(answer.impact, setting.lost)), ' '], origin, answer.says),
      answer.witness && !arrived && el('p', { class: 'witness' }, witnessText(answer.witness, setting)),
      answer.steps.length > 0 &&
        el(
          'ol',
          { class: 'way' },
          answer.steps.map((name, i) =>
            el(
              'li',
              { 'data-way-step': i + 1, 'data-name': name, class: i < taken ? 'taken' : '' },
              answer.titles[i],
              i < taken && el('span', { class: 'dim' }, ' (taken)'),
            ),
          ),
        ),
    ),
  ];
}

const bad = ['violated', 'reached'];
const verdictClasses = { violated: 'no', inconclusive: 'dim' };

function traceButton({ name, trace: { place, steps = [] } }, take) {
  const onclick = () => take(steps, steps.length, place);
  return action('show-result', { 'data-name': name, onclick }, `Show the ${steps.length}-step trace`);
}

// checkedOf tells what the whole space came to.
function checkedOf(answer, setting, take, drop) {
  const rank = (r) =>
    (bad.includes(r.verdict) ? 0 : 1000) + (setting.impacts.findIndex((i) => i.name === r.impact) + 1 || 500);
  const sorted = [...answer.properties].sort((a, b) => rank(a) - rank(b));
  return [
    el(
      'div',
      { 'data-checked': true, 'data-states': answer.states },
      el(
        'p',
        { class: 'figures' },
        [
          ['Distinct states', number(answer.states)],
          ['States generated', number(answer.generated)],
          ['Search depth', number(answer.depth)],
          ['Time', `${answer.seconds.toFixed(1)} s`],
        ].map(([what, value]) => el('span', {}, `${what}: `, el('b', {}, value))),
      ),
      [answer.says, ...(answer.notes || [])].map((text) => el('p', {}, text)),
      el(
        'ul',
        { class: 'results' },
        sorted.map((r) =>
          el(
            'li',
            { 'data-result': r.name, 'data-verdict': r.verdict },
            el('span', { class: `state ${verdictClasses[r.verdict] ?? 'yes'}` }, r.verdict.replaceAll('-', ' ')),
            ' ',
            el('span', { class: 'name' }, propertyLabel(r.name)),
            r.clauses,
            ' ',
            bad.includes(r.verdict) && r.impact && chip(impactLabel(r.impact), weight(r.impact, setting.lost)),
            r.trace && traceButton(r, take),
          ),
        ),
      ),
      dropButton(drop),
    ),
  ];
}
