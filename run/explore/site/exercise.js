// An exercise of a lesson: a spec editor whose content the engine runs and grades.
import { action, el, prose, show } from './dom.js';
import { constantText } from './labels.js';
import { progressOf } from './searches.js';

// exercisePage builds the editor. It stores draft and solved in the exercise, so both
// survive navigation until the page is reloaded.
export function exercisePage(app, exercise) {
  const result = el('div', { role: 'status' });
  const editor = el('textarea', {
    'data-field': 'answer',
    'aria-label': 'Your answer, as a YAML spec',
    rows: 17,
    spellcheck: 'false',
    value: exercise.draft ?? exercise.start,
    oninput: () => (exercise.draft = editor.value),
  });
  const submit = action('grade', { class: 'primary', onclick: grade }, 'Check my answer');
  const reset = action('reset-answer', { onclick: () => (editor.value = exercise.draft = exercise.start) }, 'Reset');

  async function grade() {
    const request = app.carrier.ask({ op: 'grade', text: editor.value });
    submit.disabled = true;
    show(result, [progressOf(() => request.cancel()).root]);
    try {
      const answer = await request;
      if (answer.title !== exercise.title) throw new Error('The "name" line of your answer refers to another exercise. Restore the original "name" line.');
      exercise.solved ||= answer.right;
      show(result, [gradeOf(answer.right ? 'Correct' : 'Incorrect', answer.says)]);
    } catch (e) {
      show(result, [gradeOf('Not graded', [e.cancelled ? 'The check was canceled.' : e.message])]);
    } finally {
      submit.disabled = false;
      if (document.activeElement === document.body) submit.focus({ preventScroll: true });
    }
  }

  const reference = exercise.constants
    ? constantFinder(app, exercise.constants)
    : exercise.reference.map((text) => el('p', {}, prose(text)));
  return [
    el('p', {}, prose(exercise.task)),
    el(
      'div',
      { class: 'pair exercise' },
      el('div', {}, editor, el('p', { class: 'buttons' }, submit, reset)),
      el('div', {}, result, el('div', { class: 'reference' }, reference)),
    ),
  ];
}

function gradeOf(verdict, messages) {
  return el(
    'div',
    { class: `alert ${verdict === 'Correct' ? 'good' : 'warn'}`, 'data-grade': verdict },
    el('strong', {}, verdict),
    messages.map((text) => el('p', {}, prose(text))),
  );
}

// constantFinder lists the constants of a model with their values, and filters them.
function constantFinder(app, place) {
  const list = el('div', { class: 'scroller', tabindex: '0', role: 'group', 'aria-label': 'Constants' });
  const filter = el('input', {
    type: 'search',
    class: 'filter',
    placeholder: 'Filter the constants',
    'aria-label': 'Filter the constants',
    oninput: () => {
      for (const row of list.children) row.hidden = !row.textContent.toLowerCase().includes(filter.value.toLowerCase());
    },
  });
  const row = (c) =>
    el(
      'div',
      { class: 'constant' },
      el('strong', { class: 'name' }, `${c.label || c.name}: ${c.value}`),
      el('p', {}, prose(constantText({ doc: c.doc })), c.kind === 'choice' && ` The allowed values are "${c.choices.join('", "')}".`),
    );
  app.ask({ op: 'place', place }).then(
    (setting) => show(list, setting.constants.map(row)),
    (e) => show(list, [el('p', { class: 'error', 'data-error': true }, e.message)]),
  );
  return [el('p', {}, 'Change or add constants under the key "set" in your answer. The list below shows the value of each constant at the start of the exercise.'), filter, list];
}
