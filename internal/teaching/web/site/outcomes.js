// Keeps a trace the same run after an edit of its module or its constants, or says where it differs.
// The address holds the outcome of the initial state and of each step; see Event in protocol.go.
import { placeKey } from './address.js';
import { pathOf } from './course.js';
import { el } from './dom.js';

const listedSteps = 8;

const traceKey = ({ place, steps, outcomes }) => JSON.stringify([placeKey(place), steps, outcomes]);

/**
 * relocatedState returns the state whose initial state and steps have the recorded outcomes in the current module.
 * @param {object} app
 * @param {object} state
 * @returns {Promise<object>}
 */
export async function relocatedState(app, state) {
  if (state.outcomes.length === 0 || app.kept.located === traceKey(state)) return state;
  const { place, steps = [] } = await app.ask({ op: 'relocate', place: state.place, steps: state.steps, outcomes: state.outcomes });
  return { ...state, place: { ...state.place, start: place.start }, steps };
}

/**
 * withOutcomes records the outcomes that a state lacks. It keeps the earlier ones, so that undoing an edit restores the run.
 * @param {object} app
 * @param {object} state
 * @param {object} end the last node of the trace
 * @returns {object}
 */
export function withOutcomes(app, state, end) {
  const known = pathOf(end).map((node) => node.event?.outcome).filter(Boolean);
  const recorded = { ...state, outcomes: [...state.outcomes, ...known.slice(state.outcomes.length)] };
  app.kept.located = traceKey(recorded);
  return recorded;
}

/**
 * changedSteps lists the steps whose outcome is not the recorded one. The initial state is step 0.
 * The name of a step of a Go model has its outcome, such as the winner of an election.
 * @param {{outcomes: string[]}} state
 * @param {object} end the last node of the trace
 * @returns {number[]}
 */
export function changedSteps({ outcomes }, end) {
  const differs = (recorded, now) => Boolean(recorded && now) && recorded !== now;
  const hasChanged = ({ depth, name, event }) => differs(outcomes[depth], event?.outcome) || differs(name, event?.name);
  return pathOf(end).filter(hasChanged).map((node) => node.depth);
}

/**
 * @param {number[]} changed a result of changedSteps that is not empty
 * @returns {HTMLElement}
 */
export function changedNotice(changed) {
  const steps = changed.filter((step) => step > 0);
  const omitted = steps.length - listedSteps;
  const list = new Intl.ListFormat('en').format([...steps.slice(0, listedSteps).map(String), ...(omitted > 0 ? [`${omitted} more`] : [])]);
  return el(
    'p',
    { class: 'alert warn', 'data-changed-steps': changed.join(' '), role: 'status' },
    el('strong', {}, 'This is no longer the same run. '),
    changed[0] === 0 && 'The initial state has other values. ',
    steps.length === 1 && `Step ${list} now has another outcome.`,
    steps.length > 1 && `Steps ${list} now have other outcomes.`,
  );
}
