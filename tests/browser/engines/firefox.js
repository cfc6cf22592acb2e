// Firefox through WebDriver BiDi, which needs neither geckodriver nor a display.
import { requirePackage } from "../support/packages.js";
import { timeout } from "../support/until.js";

export async function launch(executablePath, home, debuggingPort) {
  const browser = await requirePackage("puppeteer-core").launch({
    browser: "firefox",
    executablePath,
    debuggingPort,
    timeout,
    env: { ...process.env, HOME: home },
    extraPrefsFirefox: {
      "intl.accept_languages": "ko",
      "network.proxy.type": 0,
      // The site is addressed by number, so this stops only Firefox's own background requests.
      "network.dns.disabled": true,
      "network.captive-portal-service.enabled": false,
      "network.connectivity-service.enabled": false,
    },
  });
  const [page] = await browser.pages();
  await page.setViewport({ width: 1366, height: 768 });
  return {
    open: (url) => page.goto(url, { timeout }),
    evaluate: (expression) => page.evaluate(expression),
    pressEnter: () => page.keyboard.press("Enter"),
    close: () => browser.close(),
  };
}
