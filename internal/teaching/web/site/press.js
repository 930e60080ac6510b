// Delays a redraw while the reader presses a control. A control that moves or is replaced during a click loses that click.

// The release of a button can get lost, for example in a dialog of the browser.
const longestPressMilliseconds = 2000;

let currentPress = Promise.resolve();

document.addEventListener('pointerdown', notePress, true);

/** @param {PointerEvent} e */
function notePress(e) {
  if (e.button !== 0 || !e.target.closest('button, a, summary, label, [type=checkbox]') || e.target.closest('select')) return;
  currentPress = new Promise((resolve) => {
    const release = () => setTimeout(resolve); // The click follows the release.
    for (const type of ['pointerup', 'pointercancel']) document.addEventListener(type, release, { capture: true, once: true });
    setTimeout(resolve, longestPressMilliseconds);
  });
}

/** @returns {Promise<void>} resolves when no click is in progress */
export function afterPress() {
  return currentPress;
}
