// The answer to an exercise: clicked steps, numbers, constants or a typed file.
// The address holds the draft on screen. The file progress.js stores answers.
import { addressOf, stateOf } from './address.js';
import { answerIn, isBlank, isLinked, keepDraft, keepSolution, lastAnswerTo, markLinked, sameAnswer, solutionTo, storedSolution, takeEarlierGrade } from './progress.js';

// currentAnswer returns the answer on screen.
export function currentAnswer() {
  return answerIn(stateOf(location.hash));
}

// writeAddress changes the current entry of the history, or adds one. It marks the entry as visited.
function writeAddress(app, changes, method = 'replaceState') {
  app.state = { ...stateOf(location.hash), ...changes };
  history[method]({ isVisited: true }, '', addressOf(app.state));
  app.redrawBar();
}

// visitExercise makes the answer in a new link the lesson's draft. Neither a plain link nor an older entry
// of the history, which a student may only pass, replaces the draft, unless Back undoes replaceAnswer.
export function visitExercise(app, exercise) {
  const [answer, draft] = [currentAnswer(), lastAnswerTo(exercise)];
  const { isVisited, replacement } = history.state || {};
  const isNewLink = !isVisited && !isBlank(answer) && !sameAnswer(answer, draft);
  const undoesReplacement = Boolean(replacement) && sameAnswer(replacement, draft);
  if (isNewLink) markLinked(exercise, answer, true);
  if (isNewLink || undoesReplacement) keepDraft(exercise, answer);
  writeAddress(app, {});
}

// writeAnswer replaces the whole answer on screen with the student's input.
export function writeAnswer(app, exercise, answer) {
  markLinked(exercise, answer, false);
  keepDraft(exercise, answer);
  writeAddress(app, answerIn(answer));
}

// replaceAnswer shows another answer in a new entry of the history, so that Back restores the draft.
export function replaceAnswer(app, exercise, answer) {
  const isSame = sameAnswer(answer, currentAnswer());
  if (!isSame) history.replaceState({ isVisited: true, replacement: answerIn(answer) }, '');
  keepDraft(exercise, answer);
  writeAddress(app, { ...answerIn(answer), step: undefined }, isSame ? 'replaceState' : 'pushState');
}

// writeStep stores the step on screen in the address. An undefined step stands for the exercise's usual one.
export function writeStep(app, step) {
  if (step !== stateOf(location.hash).step) writeAddress(app, { step });
}

// accepted has the last answer to each exercise that the engine has found correct, by the name of the exercise.
const accepted = new Map();

// acceptAnswer notes that the engine has found the current answer correct. It stores only the student's own answer.
export function acceptAnswer(exercise) {
  accepted.set(exercise.name, currentAnswer());
  if (!isLinked(exercise, currentAnswer())) keepSolution(exercise, currentAnswer(), true);
}

// isSolution reports whether the answer on screen is the stored solution.
export function isSolution(exercise) {
  const solution = solutionTo(exercise);
  return Boolean(solution) && sameAnswer(solution, currentAnswer());
}

// isCorrect reports whether the answer on screen is known to be correct.
export function isCorrect(exercise) {
  const answer = accepted.get(exercise.name);
  return isSolution(exercise) || (Boolean(answer) && sameAnswer(answer, currentAnswer()));
}

// isRejected reports whether the answer on screen is a stored solution that today's rules do not accept.
export function isRejected(exercise) {
  const stored = storedSolution(exercise);
  return Boolean(stored) && !solutionTo(exercise) && sameAnswer(stored, currentAnswer());
}

// answerQuestion returns the fields that name the current answer in a request to the engine.
export function answerQuestion(exercise) {
  return { lesson: exercise.name, text: answerText(exercise, currentAnswer()) };
}

// answerText returns the exercise file with an answer.
export function answerText(exercise, { steps, blanks, place, yaml }) {
  if (yaml) return yaml;
  if (exercise.constants) return Object.entries(place.set || {}).filter(([name]) => /^[\w.-]+$/.test(name)).reduce(withConstant, exercise.start);
  if (!exercise.blanks) return exercise.start + stepLines(steps);
  let n = 0;
  return exercise.start.replace(/\b__\b/g, (blank) => blanks[n++] || blank);
}

// withConstant sets a constant in the text of a spec whose key "set" is written with braces.
function withConstant(text, [name, given]) {
  const value = given || '__';
  const present = new RegExp(`([{,]\\s*${name}: )[^,}]*`);
  if (present.test(text)) return text.replace(present, (_, key) => key + value);
  return /^set: \{/m.test(text) ? text.replace(/^set: \{/m, (key) => `${key}${name}: ${value}, `) : `${text}set: {${name}: ${value}}\n`;
}

function stepLines(steps, indent = '  ') {
  return steps.map((name) => `${indent}- do: ${JSON.stringify(name)}\n`).join('');
}

// stepsBlock matches the key "steps" of a file, with its value.
export const stepsBlock = /^steps:.*\n?(?:[ \t#\]-].*\n?|\r?\n)*/m;

// startsWithSteps reports whether a trace begins with some steps.
export function startsWithSteps(trace, steps) {
  return steps.every((name, i) => trace[i] === name);
}

// withTrace changes the trace of a typed file. A longer trace only adds lines. Any other
// trace replaces the list of steps, because one line can stand for several steps.
export function withTrace(exercise, yaml, before, after) {
  return yaml.replace(stepsBlock, (block) => {
    const item = block.match(/^( *)- /m);
    if (item && startsWithSteps(after, before)) return `${block.trimEnd()}\n${stepLines(after.slice(before.length), item[1])}`;
    return exercise.start.match(stepsBlock)[0] + stepLines(after.slice(exercise.film.steps.length));
  });
}

/**
 * regradeSolution grades the solution that an earlier release of mc has stored, or has accepted in this tab.
 * @param {object} app
 * @param {object} exercise
 * @returns {Promise<void>}
 */
export async function regradeSolution(app, exercise) {
  const draft = lastAnswerTo(exercise);
  if (takeEarlierGrade(exercise, answerText(exercise, draft)) && !storedSolution(exercise)) keepSolution(exercise, draft, false);
  const stored = storedSolution(exercise);
  if (!stored || solutionTo(exercise)) return;
  const question = { op: 'grade', brief: true, lesson: exercise.name, text: answerText(exercise, stored) };
  const grade = await app.ask(question).catch(() => null); // The page of the exercise shows the error.
  if (grade?.right) keepSolution(exercise, stored, true);
}
