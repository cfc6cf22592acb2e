// WebKitGTK's MiniBrowser through classic WebDriver, on a virtual display.
import { spawn } from "node:child_process";
import { until } from "../support/until.js";

const ENTER = "\uE007";

export async function launch(driverPath, home, port) {
  const display = ["--auto-servernum", "--server-args=-screen 0 1400x1000x24"];
  const driver = spawn("xvfb-run", [...display, "dbus-run-session", driverPath, "--host=127.0.0.1", `--port=${port}`], {
    detached: true,
    stdio: "ignore",
    env: {
      ...process.env,
      HOME: home,
      TMPDIR: home,
      LANGUAGE: "ko",
      LANG: "C.UTF-8",
      WEBKIT_DISABLE_COMPOSITING_MODE: "1",
      NO_AT_BRIDGE: "1",
      GIO_USE_PROXY_RESOLVER: "dummy",
    },
  });
  driver.unref();
  process.on("exit", () => process.kill(-driver.pid));

  async function call(method, path, body) {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  }

  await until("the driver", () => call("GET", "/status"));
  const { sessionId } = await call("POST", "/session", { capabilities: {} });
  const post = (path, body) => call("POST", `/session/${sessionId}/${path}`, body);
  await post("window/rect", { width: 1366, height: 800 });
  const enter = { type: "key", id: "keyboard", actions: [{ type: "keyDown", value: ENTER }, { type: "keyUp", value: ENTER }] };
  return {
    open: (url) => post("url", { url }),
    evaluate: (expression) => post("execute/sync", { script: `return ${expression}`, args: [] }),
    pressEnter: () => post("actions", { actions: [enter] }),
    close: () => call("DELETE", `/session/${sessionId}`),
  };
}
