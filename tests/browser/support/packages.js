// The packages of ../package.json, which eng/test-tools.sh installs outside the checkout.
import { createRequire } from "node:module";
import { homedir } from "node:os";
import { join } from "node:path";

const cache = process.env.XDG_CACHE_HOME || join(homedir(), ".cache");

export const requirePackage = createRequire(join(cache, "kafkaquiz", "browser-tests", "package.json"));
