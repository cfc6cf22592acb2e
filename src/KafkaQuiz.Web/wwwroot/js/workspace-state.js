// What a workspace keeps while its page is loaded again, in this browser tab only: the selected tabs, sizes and half-typed commands.

/** A restarted lab has a new session, and begins afresh. */
const session = document.getElementById("prompt")?.getAttribute("action");

/**
 * @param {string} name
 * @param {string} value
 */
export function rememberState(name, value) {
  try {
    if (session) sessionStorage.setItem(`kafkaquiz.workspace ${session} ${name}`, value);
  } catch {
    // Storage is off, as in some frames of an LMS.
  }
}

/** @param {string} name */
export function recallState(name) {
  try {
    return sessionStorage.getItem(`kafkaquiz.workspace ${session} ${name}`);
  } catch {
    return null;
  }
}
