// The answer to an exercise. The page's address holds it, as clicked steps, numbers, constants or a typed file.
import { addressOf, stateOf } from './address.js';

// answerIn returns the parts of a screen's state that hold an answer.
function answerIn({ steps = [], blanks = [], place = {}, yaml = '' }) {
  return { steps, blanks, place, yaml };
}

// currentAnswer reads the address.
export function currentAnswer() {
  return answerIn(stateOf(location.hash));
}

// writeAnswer replaces the whole answer in the address, and remembers it.
export function writeAnswer(app, exercise, answer) {
  app.state = { ...app.state, ...answerIn(answer) };
  history.replaceState(history.state, '', addressOf(app.state));
  bookmarkExercise(exercise);
  app.redrawBar();
}

// visitExercise remembers the answer of a newly opened link. An entry of the browser's history
// that was shown before can have an older answer, which must not replace the student's later work.
export function visitExercise(app, exercise) {
  if (!history.state?.wasShown || !recall(exercise.name)) bookmarkExercise(exercise);
  history.replaceState({ wasShown: true }, '');
  app.state = { ...app.state, ...lastAnswerTo(exercise) }; // The bar links to this state.
  app.redrawBar();
}

// bookmarkExercise notes the address, so that the lesson's navigation can return to it, even after a reload.
function bookmarkExercise(exercise) {
  remember(exercise.name, location.hash);
}

// lastAnswerTo returns the answer in an exercise's bookmark.
export function lastAnswerTo(exercise) {
  return answerIn(stateOf(recall(exercise.name)));
}

// acceptAnswer notes that the engine has found the current answer correct.
export function acceptAnswer(exercise) {
  remember(acceptanceKey(exercise, currentAnswer()), 'correct');
}

// isSolved reports whether the engine has found an answer correct.
export function isSolved(exercise, answer = currentAnswer()) {
  return Boolean(recall(acceptanceKey(exercise, answer)));
}

function acceptanceKey(exercise, answer) {
  return `${exercise.name} ${answerText(exercise, answer)}`;
}

const remembered = new Map();

// remember keeps a text until the browser's tab closes. Without storage, it keeps the text until a reload.
function remember(key, text) {
  remembered.set(key, text);
  try {
    sessionStorage.setItem(`mc-${key}`, text);
  } catch {
    // A page from disk may have no storage.
  }
}

function recall(key) {
  try {
    return sessionStorage.getItem(`mc-${key}`) || remembered.get(key) || '';
  } catch {
    return remembered.get(key) || '';
  }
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
function withConstant(text, [name, value]) {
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
