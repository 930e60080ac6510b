// Plays a counterexample beside its fix: that of a catalog entry, of a saved trace or of a cell of the table.
import { counted, el, show } from './dom.js';
import { addressOf, emptyState } from './address.js';
import { modelFacts } from './rules.js';
import { theaterOf } from './theater.js';

/**
 * exampleScreen returns the screen of a catalog entry or a saved trace.
 * @param {object} app
 * @returns {object}
 */
export function exampleScreen(app) {
  const root = el('section', { class: 'showcase' });
  const nameOf = (state) => state.example || 'Counterexample';
  let example = null;
  return {
    root,
    get title() {
      return nameOf(app.state);
    },
    update(state) {
      example?.stop();
      const heading = el('h1', {}, nameOf(state));
      const question = state.example ? { place: { spec: state.example } } : { place: state.place, steps: state.trace };
      example = exampleOf(app, question, state, heading);
      show(root, [el('header', {}, heading), example.root]);
    },
    leave: () => example?.stop(),
    key: (e) => example?.key(e),
  };
}

/**
 * sourceOfExample says where a trace comes from, and links to its model.
 * @param {{place: object, steps?: string[]}} question
 * @param {object} [setting]
 * @returns {HTMLElement}
 */
function sourceOfExample({ place, steps = [] }, setting) {
  const href = addressOf({ ...emptyState('run'), place, steps, at: steps.length });
  const link = (text) => el('a', { href, 'data-action': 'open-spec' }, text);
  if (steps.length) return el('p', { class: 'meta source' }, setting && modelFacts(setting), link('Open this trace in the explorer'));
  return el('p', { class: 'dim source' }, link('Choose each step yourself'), ', or run ', el('code', {}, `mc check ${place.spec}`), ' in a terminal.');
}

/**
 * exampleOf plays the given steps, or without steps the result of a spec.
 * @param {object} app
 * @param {{place: object, steps?: string[]}} question
 * @param {object} state the address, which then follows the reader
 * @param {HTMLElement} [heading] receives the title
 * @returns {{root: HTMLElement, stop: function(): void, key: function(KeyboardEvent): void}}
 */
export function exampleOf(app, question, state, heading) {
  const status = el('p', { class: 'dim', role: 'status' }, question.steps ? 'Testing the fix of the counterexample …' : 'Checking the spec …');
  const root = el('div', { class: 'example' }, status, sourceOfExample(question));
  let theater = null;
  let request = app.carrier.ask({ ...question, op: 'example' }, (progress) => {
    status.textContent = `Checking the spec: ${counted(progress.states, 'state')} …`;
  });
  function play(example) {
    const { film, place, locked } = example;
    const steps = question.steps || film.steps;
    const source = sourceOfExample({ ...question, place }, example.setting);
    const located = (step) => {
      const at = step >= film.steps.length ? steps.length : step;
      app.kept.run = { ...emptyState('run'), place, steps, at, change: example.change };
      if (question.steps) source.querySelector('a').href = addressOf(app.kept.run);
      app.redrawBar();
    };
    theater = theaterOf(app, film, { account: example, locked, located, page: { ...state, step: undefined, steps: [] } });
    heading?.replaceChildren(example.title);
    show(root, [theater.root, source]);
    theater.open(state);
  }
  app.busy(true);
  request
    .then((example) => request && play(example))
    .catch((e) => show(root, [el('p', { class: 'error', 'data-error': true }, e.message), sourceOfExample(question)]))
    .finally(() => {
      request = null;
      app.busy(false);
    });
  return {
    root,
    key: (e) => theater?.key(e),
    stop() {
      theater?.stop();
      request?.cancel();
      request = null;
    },
  };
}
