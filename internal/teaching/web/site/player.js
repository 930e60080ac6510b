// The controls that move through a trace: play, pause, step and a slider.
import { action, el } from './dom.js';

// prefersStill reports whether the reader has asked for reduced motion.
export function prefersStill() {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

// keyDirection returns 1 for a key that advances, -1 for one that goes back, and otherwise 0.
// A presenter's remote control sends PageDown and PageUp.
export function keyDirection(e) {
  if (e.ctrlKey || e.metaKey || e.altKey) return 0;
  return { ArrowLeft: -1, PageUp: -1, ArrowRight: 1, PageDown: 1 }[e.key] || 0;
}

// scrolledPast reports whether the reader has moved on to the text below an element, where keys scroll as usual.
export function scrolledPast(element) {
  return scrollY > 0 && element.getBoundingClientRect().bottom < innerHeight / 3;
}

// playerOf returns the controls. They call seek(step), and the screen then calls set(step, last).
// While playing, they wait pace(step) milliseconds on each step. If set also receives a function
// undo, the Back button becomes an Undo button that calls it. The keys and the slider never do.
export function playerOf(seek, pace) {
  let undo = null;
  let at = 0;
  let last = 0;
  let playing = false;
  let timer = 0;
  const toggle = action('play', { class: 'play', title: 'Play or pause (Space)', onclick: () => (playing ? pause() : play()) });
  const back = action('step-back', { onclick: () => (undo ? undo() : move(at - 1)) });
  const forward = action('step', { title: 'Next step (→ or PageDown)', 'aria-label': 'Step', onclick: () => move(at + 1) }, 'Step ▸');
  const slider = el('input', { type: 'range', min: 0, 'aria-label': 'Step', 'data-field': 'step', oninput: () => move(slider.valueAsNumber) });
  const count = el('span', { class: 'count' });

  function draw() {
    clearTimeout(timer);
    playing &&= at < last;
    if (playing) timer = setTimeout(() => seek(at + 1), pace(at));
    toggle.textContent = playing ? 'Pause' : at === last && last > 0 ? 'Replay' : 'Play';
    toggle.toggleAttribute('data-playing', playing);
    const focused = document.activeElement;
    toggle.disabled = slider.disabled = last === 0;
    back.textContent = undo ? '↶ Undo' : '◂ Back';
    back.ariaLabel = undo ? 'Undo' : 'Back';
    back.title = undo ? 'Remove the last step of your answer' : 'Previous step (← or PageUp)';
    back.disabled = at === 0;
    forward.disabled = at === last;
    if ([back, forward].includes(focused) && focused.disabled) slider.focus({ preventScroll: true });
    slider.max = last;
    slider.value = at;
    count.textContent = `${at} / ${last}`;
  }
  function pause() {
    playing = false;
    draw();
  }
  // play starts at once, unless wait is set.
  function play(wait) {
    playing = true;
    if (wait) draw();
    else seek(at === last ? 0 : at + 1);
  }
  function move(step) {
    pause();
    if (step >= 0 && step <= last && step !== at) seek(step);
  }
  return {
    root: el('div', { class: 'player', role: 'group', 'aria-label': 'Playback' }, toggle, back, forward, slider, count),
    play,
    pause,
    get playing() {
      return playing;
    },
    set(step, end, onUndo = null) {
      [at, last, undo] = [step, end, onUndo];
      draw();
    },
    canMove: (direction) => at + direction >= 0 && at + direction <= last,
    key(e) {
      if (e.ctrlKey || e.metaKey || e.altKey) return;
      if (keyDirection(e)) move(at + keyDirection(e));
      else if (e.key === ' ' && !e.target.closest('button, a, summary, input')) toggle.click();
      else return;
      e.preventDefault();
    },
  };
}
