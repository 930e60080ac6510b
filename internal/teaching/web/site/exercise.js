// An exercise of a lesson: the goal, the picture and one status. The student answers in the
// picture, in a form or in the exercise file.
import { action, copyLinkButton, download, el, prose, show, singleClick } from './dom.js';
import { stateOf } from './address.js';
import { acceptAnswer, answerQuestion, answerText, currentAnswer, isCorrect, isRejected, isSolution, replaceAnswer, visitExercise, writeAnswer } from './answer.js';
import { exerciseInput } from './inputs.js';
import { isLinked, isPersistent, keepDraft, markLinked, solutionTo } from './progress.js';
import { progressOf } from './searches.js';

// exercisePage builds the page for the current entry of the history.
export function exercisePage(app, exercise) {
  const stage = el('div', { class: 'exercise-stage' });
  const form = el('div', {});
  const status = el('div', { class: 'exercise-status', 'data-exercise-status': true });
  const explanation = el('div', {});
  const solution = el('p', { class: 'dim source' });
  const linkNotice = el('p', { class: 'dim source' });
  const grader = graderOf(app, exercise, () => {
    solved();
    if (exercise.blanks) input.update();
  });
  const editor = el('textarea', { 'data-field': 'answer', 'aria-label': 'Your answer, as a YAML spec', rows: 17, spellcheck: 'false', oninput: type });
  let input = null;

  function type() {
    writeAnswer(app, exercise, { yaml: editor.value });
    if (editor.value) update();
    else open(); // The form returns, without its earlier values.
  }

  function write(answer) {
    writeAnswer(app, exercise, answer);
    editor.value = answerText(exercise, currentAnswer());
    update();
  }

  function replace(answer) {
    replaceAnswer(app, exercise, answer);
    editor.value = answerText(exercise, currentAnswer());
    open();
  }

  function solved() {
    acceptAnswer(exercise);
    drawSolution();
  }

  function adopt() {
    markLinked(exercise, currentAnswer(), false);
    solved();
  }

  function drawLinkNotice() {
    const canAdopt = isCorrect(exercise) && !isSolution(exercise) && isLinked(exercise, currentAnswer());
    linkNotice.hidden = !canAdopt;
    show(linkNotice, canAdopt ? ['This answer came from a link. ', action('adopt-answer', { onclick: singleClick(adopt) }, 'Keep it as my solution')] : []);
  }

  function drawSolution() {
    drawLinkNotice();
    const stored = solutionTo(exercise);
    const text = isPersistent(exercise) ? 'You have solved this exercise. ' : 'This browser cannot store your solution, so copy the link. ';
    solution.toggleAttribute('data-solved', Boolean(stored));
    solution.hidden = !stored;
    show(solution, [stored && text, stored && !isSolution(exercise) && action('show-solution', { onclick: singleClick(() => replace(stored)) }, 'Show my solution')]);
  }

  function update() {
    grader.clear(!input.coach && isCorrect(exercise));
    drawSolution();
    input.update?.();
    if (input.form && currentAnswer().yaml) show(form, [el('p', { class: 'dim' }, 'Your answer is the file below. Reset brings back the form.')]);
  }

  function stop() {
    grader.clear();
    input?.stop?.();
    input?.theater.stop();
  }

  function open() {
    stop();
    input = exerciseInput(app, exercise, { write, solved, step: stateOf(location.hash).step });
    show(stage, [input.theater.root]);
    show(form, [input.form]);
    show(status, [el('div', {}, grader.result, input.coach?.status), input.coach?.buttons]);
    show(explanation, [input.theater.explanation]);
    update();
    if (input.needsGrade || isRejected(exercise)) grader.grade();
  }

  visitExercise(app, exercise);
  editor.value = answerText(exercise, currentAnswer());
  open();
  // Reset stays above the picture. Below it, the closing menu of a broker would move Reset under the student's finger.
  const goal = el('div', { class: 'exercise-goal' }, el('p', { 'data-goal': true }, prose(exercise.task)), action('reset-answer', { onclick: () => replace({}) }, 'Reset'));
  const save = () => download(`${exercise.name}.yaml`, 'application/yaml', answerText(exercise, currentAnswer()));
  const handIn = el('span', { class: 'buttons hand-in' }, el('span', { class: 'dim' }, 'Hand in:'), copyLinkButton(), action('download-answer', { onclick: save }, 'Download'));
  // The buttons come before the status, so that neither a grade nor the end of a search moves them.
  const panel = el('div', {}, form, el('p', { class: 'buttons' }, grader.button, handIn), status, linkNotice, solution, explanation, fileSection(exercise, editor));
  return { root: el('div', { class: 'lesson-columns exercise' }, goal, stage, panel), readsAddress: true, stop, player: () => input.theater.player };
}

function fileSection(exercise, editor) {
  return el(
    'details',
    { class: 'reference', open: Boolean(currentAnswer().yaml) },
    el('summary', {}, 'Edit as YAML'),
    editor,
    exercise.constants ? el('p', {}, 'Change or add constants under the key "set".') : exercise.reference.map((text) => el('p', {}, prose(text))),
  );
}

// graderOf returns the button that grades the answer, and the element for the result. It calls
// solved after a correct answer. Its clear(isKnownCorrect) also cancels a running check, whose grade would be stale.
function graderOf(app, exercise, solved) {
  const result = el('div', { role: 'status' });
  const button = action('grade', { class: 'primary', onclick: grade }, 'Check my answer');
  let request = null;

  function finish(content) {
    request = null;
    button.disabled = false;
    show(result, [content]);
  }

  async function grade() {
    keepDraft(exercise, currentAnswer());
    const mine = (request = app.carrier.ask({ op: 'grade', brief: true, ...answerQuestion(exercise) }));
    button.disabled = true;
    show(result, [progressOf(() => mine.cancel()).root]);
    const { right, says, error } = await mine.catch((error) => ({ error }));
    if (mine !== request) return;
    if (error) finish(gradeOf('Not graded', [error.cancelled ? 'The check was canceled.' : error.message]));
    else finish(gradeOf(right ? 'Correct' : 'Incorrect', says));
    if (right) solved();
    if (document.activeElement === document.body) button.focus({ preventScroll: true });
  }

  function clear(isKnownCorrect) {
    request?.cancel();
    finish(isKnownCorrect && gradeOf('Correct', []));
  }

  return { button, result, grade, clear };
}

function gradeOf(verdict, messages) {
  return el('div', { 'data-grade': verdict }, el('strong', {}, verdict), messages.map((text) => el('p', {}, prose(text))));
}
