// The screen of a catalog entry. It plays the trace that mc check prints, beside the fix that mc check names.
import { action, counted, el, sentence, show } from './dom.js';
import { addressOf, emptyState } from './address.js';
import { theaterOf } from './theater.js';

/** @typedef {{step: number, label: string, text: string}} StepMark */

/**
 * exampleScreen returns the screen.
 * @param {object} app
 * @returns {object}
 */
export function exampleScreen(app) {
  const root = el('section', { class: 'showcase example' });
  let theater = null;
  let request = null;
  function leave() {
    theater?.stop();
    request?.cancel();
    theater = request = null;
  }
  async function update(state) {
    leave();
    const status = el('p', { class: 'dim', role: 'status' }, 'Checking the spec …');
    const frame = (message) => show(root, [el('h1', {}, state.example), message, el('p', {}, emptyRunLink(state.example))]);
    frame(status);
    const asked = app.carrier.ask({ op: 'example', place: { spec: state.example } }, (progress) => {
      status.textContent = `Checking the spec: ${counted(progress.states, 'state')} …`;
    });
    request = asked;
    app.busy(true);
    try {
      const example = await asked;
      if (request === asked) theater = playExample(app, root, example, state);
    } catch (e) {
      if (request === asked) frame(el('p', { class: 'error', 'data-error': true }, e.message));
    } finally {
      if (request === asked) request = null;
      app.busy(false);
    }
  }
  return {
    root,
    get title() {
      return app.state.example;
    },
    update,
    leave,
    key: (e) => theater?.key(e),
  };
}

/**
 * @param {string} spec
 * @returns {HTMLElement}
 */
function emptyRunLink(spec) {
  return el('a', { href: addressOf({ ...emptyState('run'), place: { spec } }), 'data-action': 'open-spec' }, 'Choose each step yourself');
}

/**
 * marksOfExample returns the step of the wrong decision and the step of the outcome.
 * @param {object} example
 * @returns {StepMark[]}
 */
function marksOfExample({ film, causeStep, cause, violated, witness, loop = [] }) {
  const { frames } = film.sides[0];
  const marks = [];
  if (causeStep) marks.push({ step: causeStep, label: 'Cause', text: cause || sentence(frames[causeStep].title) });
  if (violated || witness) {
    const text = [sentence(witness || `the trace violates ${violated}`), ...loop].join(' ');
    marks.push({ step: frames.length - 1, label: violated ? 'Violation' : 'Outcome', text });
  }
  return marks;
}

/**
 * playExample fills the screen, and returns its theater.
 * @param {object} app
 * @param {HTMLElement} root
 * @param {object} example
 * @param {object} state
 * @returns {object}
 */
function playExample(app, root, example, state) {
  const { film, violated, locked } = example;
  const marks = marksOfExample(example);
  const captions = film.sides[0].frames.map((frame) => sentence(frame.title));
  const theater = theaterOf(app, film, { captions, marks, locked, violated, page: { ...emptyState('play'), example: state.example } });
  const jump = (step) => {
    theater.stop();
    theater.show(step);
    theater.player.root.scrollIntoView({ block: 'nearest' });
  };
  const line = ({ step, label, text }) =>
    el('p', { 'data-explains': label }, action('jump', { onclick: () => jump(step) }, `${label} (step ${step}):`), ' ', text);
  const causeWithoutStep = !example.causeStep && example.cause && el('p', {}, el('b', {}, 'Cause: '), example.cause);
  const fix = example.fix?.join(' ') || (violated && 'mc names no fix for this counterexample.');
  show(root, [
    el('header', {}, el('h1', {}, example.title)),
    el(
      'div',
      { class: 'explanation' },
      marks.length > 0 && el('div', {}, causeWithoutStep, marks.map(line)),
      fix && el('p', { 'data-fix': example.fix ? 'named' : 'none' }, fix),
    ),
    theater.root,
    el('p', { class: 'dim source' }, emptyRunLink(state.example), ', or run ', el('code', {}, `mc check ${state.example}`), ' in a terminal.'),
  ]);
  const place = { spec: state.example, start: film.place.start };
  app.kept.run = { ...emptyState('run'), place, steps: film.steps, at: film.steps.length, other: example.other || {} };
  app.redrawBar();
  theater.open(state);
  return theater;
}
