// Loads CodeMirror, which the build bundles from Browser/editor.js.

/**
 * @typedef {object} Editor Takes the place of a textarea, and keeps its value up to date.
 * @property {(textarea: HTMLTextAreaElement) => void} attach
 * @property {(text: string) => void} setText
 * @property {() => void} focus
 * @property {(line: number, column: number) => void} goTo
 * @property {(key: string) => void} press
 *
 * @typedef {object} EditorLibrary
 * @property {new (textarea: HTMLTextAreaElement, fileName: string) => Editor} Editor
 * @property {(source: string) => { message: string, line: number, column: number } | null} findSyntaxError
 */

/**
 * @param {string | undefined} address The page has none if the site was built without the library.
 * @returns {Promise<EditorLibrary | null>} Null if it cannot be loaded. The textarea then stays.
 */
export async function loadEditorLibrary(address) {
  return address ? import(address).catch(() => null) : null;
}
