// Reads the parts of an exported page: its stored answers, its worker and its engine.
// A page in one file has all of them in its elements. A site has the engine in a file.
import { action, el, show } from './dom.js';
import { afterPress } from './press.js';

const engineFile = 'engine.bin';
const base64Chunk = 1 << 20;

const isOneFile = () => document.getElementById('mc-worker') !== null;

/** @returns {string} the URL of the code of a worker */
export function workerAddress() {
  if (!isOneFile()) return 'worker.js';
  const code = JSON.parse(document.getElementById('mc-worker').textContent);
  return URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
}

/**
 * storedAnswers returns the answers that the page gives without its engine.
 * @returns {Promise<function({op: string, lesson?: string}): any>} returns undefined for any other question
 */
export async function storedAnswers() {
  const element = document.getElementById('mc-answers');
  const answers = element ? await decompressed(await decodedElement(element)).json() : {};
  return ({ op, lesson }) => answers[lesson ? `${op} ${lesson.toLowerCase()}` : op];
}

/**
 * loadEngine compiles the engine, and shows its progress. After a failure, it waits until the
 * reader tries again. The promise never rejects, so every waiting question still gets its answer.
 * @returns {Promise<WebAssembly.Module>}
 */
export async function loadEngine() {
  const notice = el('section', { class: 'engine-notice', 'aria-label': 'Model checker' });
  document.getElementById('screen').after(notice);
  for (;;) {
    try {
      const onProgress = showEngineProgress(notice);
      const blob = await (isOneFile() ? embeddedEngine() : downloadEngine(onProgress));
      const module = await WebAssembly.compile(await decompressed(blob).arrayBuffer());
      await afterPress();
      notice.remove();
      return module;
    } catch (error) {
      await offerEngineRetry(notice, error);
    }
  }
}

/**
 * @param {HTMLElement} notice
 * @returns {function(ProgressEvent): void} updates the notice
 */
function showEngineProgress(notice) {
  const megabytes = (bytes) => (bytes / 1e6).toFixed(1);
  const bar = el('progress', { 'aria-label': 'Download of the model checker' });
  const amount = el('span', {});
  notice.dataset.engineNotice = 'loading';
  show(notice, [el('span', { role: 'status' }, 'Loading the model checker …'), bar, amount]);
  return ({ loaded, total, lengthComputable }) => {
    if (lengthComputable) Object.assign(bar, { max: total, value: loaded });
    amount.textContent = lengthComputable ? `${megabytes(loaded)} of ${megabytes(total)} MB` : `${megabytes(loaded)} MB`;
  };
}

/**
 * @param {HTMLElement} notice
 * @param {Error} error
 * @returns {Promise<void>} resolves when the reader asks for another attempt
 */
function offerEngineRetry(notice, error) {
  return new Promise((resolve) => {
    const text = el('span', { role: 'alert' }, `The model checker did not load (${error.message}). You can still read the lessons.`);
    notice.dataset.engineNotice = 'failed';
    show(notice, [text, action('retry-engine', { class: 'primary', onclick: () => resolve() }, 'Try again')]);
  });
}

/**
 * @param {function(ProgressEvent): void} onprogress
 * @returns {Promise<Blob>}
 */
function downloadEngine(onprogress) {
  return new Promise((resolve, reject) => {
    const request = Object.assign(new XMLHttpRequest(), { responseType: 'blob', onprogress });
    request.onerror = () => reject(new Error('the download was interrupted'));
    request.onload = () => {
      if (request.status === 200) resolve(request.response);
      else reject(new Error(`the web server answered the request for ${engineFile} with status ${request.status}`));
    };
    request.open('GET', engineFile);
    request.send();
  });
}

/** @returns {Promise<Blob>} the engine of a page in one file, whose last element it is */
async function embeddedEngine() {
  if (document.readyState === 'loading') await new Promise((resolve) => addEventListener('DOMContentLoaded', resolve));
  return decodedElement(document.getElementById('mc-engine'));
}

/**
 * decodedElement decodes the base64 text of an element. It pauses between chunks, so that a picture keeps moving.
 * @param {HTMLElement} element
 * @returns {Promise<Blob>}
 */
async function decodedElement({ textContent }) {
  const parts = [];
  for (let at = 0; at < textContent.length; at += base64Chunk) {
    if (at > 0) await new Promise((resolve) => setTimeout(resolve));
    const text = atob(textContent.slice(at, at + base64Chunk));
    const part = new Uint8Array(text.length);
    for (let i = 0; i < text.length; i++) part[i] = text.charCodeAt(i);
    parts.push(part);
  }
  return new Blob(parts);
}

/**
 * @param {Blob} blob in the gzip format
 * @returns {Response}
 */
function decompressed(blob) {
  return new Response(blob.stream().pipeThrough(new DecompressionStream('gzip')));
}
