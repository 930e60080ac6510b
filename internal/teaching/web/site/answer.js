// The answer to an exercise: clicked steps, numbers, constants or a typed file.
//
// Each answer is stored once, as a draft. An entry of the browser's history names a draft, and so
// does the lesson. The address only mirrors the draft on screen, so that a link can carry it.
// A link with another answer, Reset, and an edit of a correct answer each start a new draft.
import { addressOf, emptyState, stateOf } from './address.js';

let shownDraft = ''; // the key of the draft on screen

// answerIn returns the parts of a screen's state that hold an answer.
function answerIn({ steps = [], blanks = [], place = {}, yaml = '' }) {
  return { steps, blanks, place, yaml };
}

function encode(answer) {
  return addressOf({ ...emptyState('lesson'), ...answerIn(answer) });
}

function answerOf(draft) {
  return answerIn(stateOf(recall(draft)));
}

function newDraft(answer) {
  const draft = `draft ${crypto.getRandomValues(new Uint32Array(2)).join('-')}`;
  remember(draft, encode(answer));
  return draft;
}

function keptDraft(exercise) {
  return recall(`kept ${exercise.name}`);
}

// currentAnswer returns the answer on screen.
export function currentAnswer() {
  return answerOf(shownDraft);
}

// lastAnswerTo returns the answer that the lesson keeps.
export function lastAnswerTo(exercise) {
  return answerOf(keptDraft(exercise));
}

// keepAnswer makes the lesson keep the answer on screen.
export function keepAnswer(app, exercise) {
  remember(`kept ${exercise.name}`, shownDraft);
  linkBar(app, exercise);
}

// linkBar makes the bar's link to the lesson lead to the kept answer.
function linkBar(app, exercise) {
  if (history.state?.draft !== shownDraft) return; // The next page is loading.
  app.state = { ...app.state, ...lastAnswerTo(exercise) };
  app.redrawBar();
}

// showDraft attaches a draft to the current entry of the history.
function showDraft(app, draft) {
  shownDraft = draft;
  history.replaceState({ draft }, '', addressOf({ ...app.state, ...currentAnswer() }));
}

// visitExercise shows the draft of the current entry of the history, or else the answer in its link.
// A student may only pass an older entry, so its draft replaces later work only if it is correct.
export function visitExercise(app, exercise) {
  const isOlderEntry = Boolean(history.state?.draft && recall(history.state.draft));
  showDraft(app, isOlderEntry ? history.state.draft : draftOfLink(exercise));
  const hasWork = answerText(exercise, lastAnswerTo(exercise)) !== exercise.start;
  if (isOlderEntry && hasWork && !isSolved(exercise)) linkBar(app, exercise);
  else keepAnswer(app, exercise);
}

function draftOfLink(exercise) {
  const linked = stateOf(location.hash);
  return recall(keptDraft(exercise)) === encode(linked) ? keptDraft(exercise) : newDraft(linked);
}

// writeAnswer replaces the whole answer on screen.
export function writeAnswer(app, exercise, answer) {
  const draft = isSolved(exercise) ? newDraft(answer) : shownDraft;
  remember(draft, encode(answer));
  showDraft(app, draft);
  keepAnswer(app, exercise);
}

// resetAnswer starts an empty draft. The earlier entries of the history keep the former one.
export function resetAnswer(app, exercise) {
  showDraft(app, newDraft({}));
  keepAnswer(app, exercise);
}

// acceptAnswer notes that the engine has found the current answer correct.
export function acceptAnswer(app, exercise) {
  remember(acceptanceKey(exercise, currentAnswer()), 'correct');
  keepAnswer(app, exercise);
}

// isSolved reports whether the engine has found an answer correct.
export function isSolved(exercise, answer = currentAnswer()) {
  return Boolean(recall(acceptanceKey(exercise, answer)));
}

function acceptanceKey(exercise, answer) {
  return `${exercise.name} ${answerText(exercise, answer)}`;
}

// unstored has the texts that the browser has refused to store. A page from disk may have no storage.
const unstored = new Map();

// remember keeps a text until the browser's tab closes. Without storage, it keeps the text until a reload.
function remember(key, text) {
  try {
    sessionStorage.setItem(`mc-${key}`, text);
    unstored.delete(key);
  } catch {
    unstored.set(key, text);
  }
}

function recall(key) {
  try {
    return unstored.get(key) || sessionStorage.getItem(`mc-${key}`) || '';
  } catch {
    return '';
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
