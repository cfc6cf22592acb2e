import { setTimeout } from "node:timers/promises";

/** Long enough for a busy machine. */
export const timeout = 180_000;

/** Repeats a check until it returns a truthy value. An error, as during a navigation, counts as "not yet". */
export async function until(description, check) {
  const deadline = Date.now() + timeout;
  let cause;
  while (Date.now() < deadline) {
    const result = await check().catch((error) => { cause = error; });
    if (result) return result;
    await setTimeout(200);
  }
  throw new Error(`Timed out waiting for ${description}`, { cause });
}
