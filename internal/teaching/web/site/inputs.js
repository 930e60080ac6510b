// The picture and the form of each kind of exercise. An input reads the answer on screen,
// and passes a new answer to write. The page calls its optional update after each change.
import { el, prose, show } from './dom.js';
import { answerQuestion, currentAnswer, isCorrect, startsWithSteps, stepsBlock, withTrace, writeStep } from './answer.js';
import { coachOf } from './coach.js';
import { constantText } from './labels.js';
import { theaterOf } from './theater.js';

// exerciseInput returns the theater of an exercise, with its form or its coach. The page has
// write(answer), solved(), and the step that the address names, if any.
export function exerciseInput(app, exercise, page) {
  if (exercise.blanks) return blanksInput(app, exercise, page);
  return exercise.constants ? constantsInput(app, exercise, page) : stepsInput(app, exercise, page);
}

// stepWriter returns the option located of a theater. The address omits the step that usual returns.
function stepWriter(app, usual) {
  return (shared, own) => writeStep(app, shared + own.length === usual() ? undefined : shared + own.length);
}

// stepsInput lets the student add and undo steps. The coach describes the whole answer, whichever step is on screen.
function stepsInput(app, exercise, { write, solved, step }) {
  const given = exercise.film.steps;
  let loaded = null; // the film on screen; null until the answer has been played
  const writer = stepWriter(app, () => loaded.steps.length);
  const theater = theaterOf(app, exercise.film, { move, hide: ['epochs'], located: (...position) => loaded && writer(...position) });
  const coach = coachOf(app, { take: (name) => trace && move([...trace, name]), back: (at) => trace && move(trace.slice(0, at)) }, advised);
  let trace = null; // all steps of the answer; null until a typed file has been played
  let turn = 0;

  function move(steps) {
    if (!trace) return;
    const { yaml } = currentAnswer();
    write(yaml ? { yaml: withTrace(exercise, yaml, trace, steps) } : { steps: steps.slice(given.length) });
  }

  function advised(status) {
    if (status === 'reached') solved();
    drawControls();
  }

  // A correct answer has no Undo button, so that the student can step back through it.
  function drawControls() {
    const canUndo = trace?.length > given.length && !isCorrect(exercise);
    theater.offerUndo(canUndo ? () => move(trace.slice(0, -1)) : null);
    theater.explanation.hidden = !isCorrect(exercise);
  }

  async function update() {
    const mine = ++turn;
    const { yaml, steps } = currentAnswer();
    trace = yaml ? null : [...given, ...steps];
    coach.follow(answerQuestion(exercise));
    if (yaml) await typingPause(app);
    if (mine !== turn) return;
    const film = await filmOfAnswer(app, exercise);
    if (mine !== turn) return;
    if (film && stepsBlock.test(yaml)) trace = film.steps;
    theater.root.inert = !trace; // A move would overwrite the text that mc cannot play.
    const linked = loaded ? undefined : step;
    loaded = film || exercise.film;
    theater.load(loaded, Math.min(linked ?? Infinity, loaded.steps.length));
    drawControls();
  }

  function stop() {
    turn++;
    coach.follow(null);
  }

  theater.show(given.length);
  return { theater, coach, update, stop };
}

// typingPause waits for the next key, so that the engine does not play the file after each one.
async function typingPause(app) {
  app.busy(true);
  await new Promise((resolve) => setTimeout(resolve, 250));
  app.busy(false);
}

// filmOfAnswer plays the answer. It returns null for an invalid answer, on which the coach reports.
async function filmOfAnswer(app, exercise) {
  const { yaml, steps } = currentAnswer();
  const { place, labels, steps: given } = exercise.film;
  if (!yaml && steps.length === 0) return exercise.film;
  const question = yaml ? { op: 'answer', ...answerQuestion(exercise) } : { op: 'play', place, labels, steps: [...given, ...steps] };
  const film = await app.ask(question).catch(() => null);
  return film && startsWithSteps(film.steps, given) ? film : null;
}

// filmUntil removes the steps and the pictures after a step.
function filmUntil(film, last) {
  const sides = film.sides.map((side) => ({ ...side, frames: side.frames.slice(0, last + 1) }));
  return { ...film, steps: film.steps.slice(0, last), sides };
}

// describedStep returns the comment of a step in an exercise file, or else its command.
function describedStep(line) {
  return line.match(/ # (.*)/)?.[1] ?? line.replace(/^ *- /, '');
}

// blanksInput has a field for each blank. The picture stops before the first blank, unless the answer is graded as correct.
function blanksInput(app, exercise, { write, step }) {
  const shown = exercise.shown || 0;
  const opening = filmUntil(exercise.film, shown);
  const theater = theaterOf(app, opening, { locked: true, located: stepWriter(app, () => shown) });
  const oninput = () => write({ blanks: fields.map((field) => field.value) });
  const fields = exercise.blanks.map((_, i) => el('input', { type: 'number', min: 0, 'data-blank': i, value: currentAnswer().blanks[i], oninput }));
  const steps = exercise.start.slice(exercise.start.indexOf('steps:')).match(/^ *- .*/gm);
  const list = el('ol', { class: 'lesson-steps', 'data-given-steps': true }, steps.map((line) => el('li', {}, describedStep(line))));
  const note = el('p', { class: 'dim' });
  let film = null;

  function update() {
    const allowed = isCorrect(exercise) ? exercise.film : opening;
    if (allowed === film) return;
    film = allowed;
    theater.load(film, Math.min(step ?? shown, film.steps.length));
    if (film !== opening) step = undefined;
    note.textContent = film === opening ? 'The picture stops before the step of the first question.' : 'Press Play to see the remaining steps.';
  }

  const needsGrade = step > shown && !isCorrect(exercise); // The link shows a step that only a correct answer reveals.
  return { theater, update, needsGrade, form: [list, note, fields.map((field, i) => el('label', { class: 'blank' }, exercise.blanks[i], field))].flat() };
}

// constantsInput lists the constants of the model, each with a field for its value.
// The picture shows the end of the counterexample that the answer must prevent.
function constantsInput(app, exercise, { write, step }) {
  const last = exercise.film.steps.length;
  const theater = theaterOf(app, exercise.film, { locked: true, located: stepWriter(app, () => last) });
  const change = (c, value) => {
    const changes = { ...currentAnswer().place.set };
    const name = c.name;
    if (value === (changes[name] ?? c.value)) return; // Leaving a field repeats its last input, and must keep the grade.
    if (value === c.value) delete changes[name];
    else changes[name] = value;
    write({ place: { set: changes } });
  };
  theater.show(Math.min(step ?? last, last));
  return { theater, form: constantFinder(app, exercise, currentAnswer().place.set || {}, change) };
}

// constantFinder lists the constants that an exercise offers, or else all constants with a filter.
function constantFinder(app, { constants: place, offers }, changes, change) {
  const list = el('div', { ...(!offers && { class: 'scroller', tabindex: '0' }), role: 'group', 'aria-label': 'Constants' });
  const filter = el('input', {
    type: 'search',
    class: 'filter',
    placeholder: 'Filter the constants',
    'aria-label': 'Filter the constants',
    oninput: () => {
      for (const row of list.children) row.hidden = !row.textContent.toLowerCase().includes(filter.value.toLowerCase());
    },
  });
  const field = (c) => {
    const value = changes[c.name] ?? c.value;
    const common = { 'data-constant': c.name, onchange: (e) => change(c, e.target.value) };
    const type = (e) => change(c, e.target.value || '__'); // An empty field must not hand in the original value.
    if (c.kind === 'number') return el('input', { ...common, onchange: type, oninput: type, type: 'number', min: c.min, max: c.max, value });
    return el('select', common, (c.choices || ['off', 'on']).map((v) => el('option', { selected: v === value }, v)));
  };
  const row = (c) =>
    el(
      'div',
      { class: 'constant' },
      el('label', { class: 'blank' }, el('strong', { class: 'name' }, c.name), field(c)),
      el('p', {}, prose(constantText({ doc: c.doc }))),
    );
  app.ask({ op: 'place', brief: true, place }).then(
    (setting) => show(list, setting.constants.filter((c) => (offers ? offers.includes(c.name) : !c.idle)).map(row)),
    (e) => show(list, [el('p', { class: 'error', 'data-error': true }, e.message)]),
  );
  return [!offers && filter, list];
}
