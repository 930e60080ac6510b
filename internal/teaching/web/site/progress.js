// A student's progress. Each exercise has a draft, which lasts as long as the browser's tab,
// and a solution, which persists. Only keepSolution and forgetProgress change a solution.
// A solution counts only for the version of the exercise that has graded it.
// The tab also records which answers came from a link, because another student may have written those.
import { addressOf, emptyState, stateOf } from './address.js';

// answerIn returns the parts of a screen's state that hold an answer.
export function answerIn({ steps = [], blanks = [], place = {}, yaml = '' }) {
  return { steps, blanks, place, yaml };
}

function encodeAnswer(answer) {
  return addressOf({ ...emptyState('lesson'), ...answerIn(answer) });
}

export function sameAnswer(a, b) {
  return encodeAnswer(a) === encodeAnswer(b);
}

export function isBlank(answer) {
  return sameAnswer(answer, {});
}

// storeOf wraps a storage of the browser. A page from disk may have none, so a refused text lasts until a reload.
function storeOf(name) {
  const refused = new Map();
  return {
    refused,
    get(key) {
      try {
        return refused.get(key) ?? globalThis[name].getItem(`mc-${key}`);
      } catch {
        return null;
      }
    },
    // set removes the key if text is null.
    set(key, text) {
      refused.delete(key);
      try {
        if (text === null) globalThis[name].removeItem(`mc-${key}`);
        else globalThis[name].setItem(`mc-${key}`, text);
      } catch {
        if (text !== null) refused.set(key, text);
      }
    },
  };
}

const drafts = storeOf('sessionStorage');
const solutions = storeOf('localStorage');

export function keepDraft(exercise, answer) {
  drafts.set(`kept ${exercise.name}`, encodeAnswer(answer));
}

/**
 * markLinked records whether an answer came from a link, and not from the student's own input.
 * @param {object} exercise
 * @param {object} answer
 * @param {boolean} isFromLink
 */
export function markLinked(exercise, answer, isFromLink) {
  drafts.set(`linked ${exercise.name} ${encodeAnswer(answer)}`, isFromLink ? 'yes' : null);
}

/**
 * @param {object} exercise
 * @param {object} answer
 * @returns {boolean} whether the answer came from a link
 */
export function isLinked(exercise, answer) {
  return Boolean(drafts.get(`linked ${exercise.name} ${encodeAnswer(answer)}`));
}

// lastAnswerTo returns the answer to which the lesson returns: the draft, or else the solution.
export function lastAnswerTo(exercise) {
  const kept = drafts.get(`kept ${exercise.name}`);
  const text = kept?.startsWith('draft ') ? drafts.get(kept) : kept; // Earlier releases stored the key of the draft.
  return text ? answerIn(stateOf(text)) : storedSolution(exercise) || answerIn({});
}

// takeEarlierGrade reports whether an earlier release has graded an exercise file as correct in this tab, and removes that record.
export function takeEarlierGrade(exercise, text) {
  const key = `${exercise.name} ${text}`;
  const grade = drafts.get(key);
  drafts.set(key, null);
  return grade === 'correct';
}

/**
 * @param {object} exercise
 * @returns {string} a text that changes with the rules of the exercise
 */
function rulesOfExercise({ task, start, offers }) {
  return JSON.stringify([task, start, offers]);
}

// keepSolution stores an answer. Unless isGraded is set, the answer does not count yet.
export function keepSolution(exercise, answer, isGraded) {
  solutions.set(`solved ${exercise.name}`, encodeAnswer(answer));
  solutions.set(`rules ${exercise.name}`, isGraded ? rulesOfExercise(exercise) : null);
}

// storedSolution returns the last answer that any release has graded as correct, or null.
export function storedSolution(exercise) {
  const text = solutions.get(`solved ${exercise.name}`);
  return text && answerIn(stateOf(text));
}

// solutionTo returns the stored solution if today's rules have graded it, or null.
export function solutionTo(exercise) {
  return solutions.get(`rules ${exercise.name}`) === rulesOfExercise(exercise) ? storedSolution(exercise) : null;
}

// isPersistent reports whether the browser has stored the solution to an exercise.
export function isPersistent(exercise) {
  return !solutions.refused.has(`solved ${exercise.name}`);
}

export function forgetProgress(exercises) {
  for (const { name } of exercises) {
    solutions.set(`solved ${name}`, null);
    solutions.set(`rules ${name}`, null);
    drafts.set(`kept ${name}`, null);
  }
}
