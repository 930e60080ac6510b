// Presents the images of the page one at a time. The address keeps the number of the current slide.

const slides = [...document.images];
const body = document.body;
let current = 0;

function show(index) {
  current = Math.max(0, Math.min(slides.length - 1, index));
  slides.forEach((slide, i) => slide.classList.toggle('current', i === current));
  body.classList.remove('blank');
  document.getElementById('position').textContent = `${current + 1} / ${slides.length}`;
  history.replaceState(null, '', `#${current + 1}`);
}

const showAddress = () => show((parseInt(location.hash.slice(1), 10) || 1) - 1);
const next = () => show(current + 1);
const previous = () => show(current - 1);
const toggleBlank = () => body.classList.toggle('blank');
const toggleFullscreen = () => (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen());

// Clickers send Page Down and Page Up or the arrow keys, and a period or B to blank the screen.
const keys = new Map([
  ...['pagedown', 'arrowright', 'arrowdown', ' ', 'enter'].map((key) => [key, next]),
  ...['pageup', 'arrowleft', 'arrowup', 'backspace'].map((key) => [key, previous]),
  ['home', () => show(0)],
  ['end', () => show(slides.length - 1)],
  ['.', toggleBlank],
  ['b', toggleBlank],
  ['f', toggleFullscreen],
]);

addEventListener('keydown', (event) => {
  const isShortcut = event.ctrlKey || event.altKey || event.metaKey;
  const pressesButton = event.target.matches('button') && [' ', 'Enter'].includes(event.key);
  const action = event.key === ' ' && event.shiftKey ? previous : keys.get(event.key.toLowerCase());
  if (!action || isShortcut || pressesButton) return;
  event.preventDefault();
  action();
});

for (const [id, action] of Object.entries({ previous, next, fullscreen: toggleFullscreen, print: () => print() })) {
  const button = document.getElementById(id);
  button.addEventListener('click', action);
  // A click leaves the focus alone, so that the space bar still advances.
  button.addEventListener('mousedown', (event) => event.preventDefault());
}
document.querySelector('main').addEventListener('click', (event) => (event.clientX < innerWidth / 4 ? previous() : next()));
addEventListener('hashchange', showAddress);
body.classList.add('presenting');
showAddress();
