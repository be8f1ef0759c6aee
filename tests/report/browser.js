// Headless Chromium, driven through a pipe by its own protocol: no port, no package.
//
//   const browser = await Browser.start();
//   const page = await browser.open("run.html", { width: 1400 });
//   await page.press("n");
//   await page.evaluate("document.title");
//   browser.stop();

import { spawn } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

const flags = [
  "--headless",
  "--remote-debugging-pipe",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--disable-quic",
  "--disable-gpu",
  // Each of these features starts a renderer that no test uses.
  "--disable-features=SpareRendererForSitePerProcess,WebUIOmniboxAimPopup,WebUIOmniboxPopup",
  "--hide-scrollbars",
];

export class Browser {
  #waiting = new Map();
  #listeners = new Map();
  #number = 0;
  #rest = Buffer.alloc(0);

  static async start(program = process.env.CHROMIUM ?? "chromium") {
    const browser = new Browser();
    browser.folder = mkdtempSync(join(tmpdir(), "seedbed-browser-"));
    const asRoot = process.getuid?.() === 0 ? ["--no-sandbox"] : []; // it does not start as root otherwise
    browser.process = spawn(program, [...flags, ...asRoot, `--user-data-dir=${browser.folder}`, "about:blank"], {
      stdio: ["ignore", "ignore", "ignore", "pipe", "pipe"],
    });
    const died = new Promise((_, fail) => {
      browser.process.once("error", fail);
      browser.process.once("exit", (code) => fail(new Error(`${program} ended with ${code}`)));
    });
    died.catch(() => {});
    browser.process.stdio[4].on("data", (bytes) => browser.#receive(bytes));
    await Promise.race([browser.send("Browser.getVersion"), died]);
    return browser;
  }

  #receive(bytes) {
    this.#rest = Buffer.concat([this.#rest, bytes]);
    for (let end = this.#rest.indexOf(0); end >= 0; end = this.#rest.indexOf(0)) {
      const { id, method, params, sessionId, result, error } = JSON.parse(this.#rest.subarray(0, end));
      this.#rest = this.#rest.subarray(end + 1);
      if (id === undefined) {
        this.#listeners.get(sessionId)?.(method, params);
        continue;
      }
      const { done, fail } = this.#waiting.get(id);
      this.#waiting.delete(id);
      if (error) fail(new Error(error.message));
      else done(result);
    }
  }

  send(method, params = {}, sessionId = undefined) {
    const id = ++this.#number;
    this.process.stdio[3].write(`${JSON.stringify({ id, method, params, sessionId })}\0`);
    return new Promise((done, fail) => this.#waiting.set(id, { done, fail }));
  }

  async open(path, { hash = "", width = 1400, height = 900, dark = false, measured = false } = {}) {
    const { targetId } = await this.send("Target.createTarget", { url: "about:blank" });
    const { sessionId } = await this.send("Target.attachToTarget", { targetId, flatten: true });
    const page = new Page((method, params) => this.send(method, params, sessionId));
    this.#listeners.set(sessionId, (method, params) => page.hear(method, params));
    for (const domain of ["Page", "Runtime", "Log", "Network"]) await page.send(`${domain}.enable`);
    if (measured) await page.send("Performance.enable", { timeDomain: "threadTicks" });
    await page.resize(width, height);
    await page.send("Emulation.setEmulatedMedia", {
      features: [{ name: "prefers-color-scheme", value: dark ? "dark" : "light" }],
    });
    await page.go(pathToFileURL(resolve(path)).href + hash);
    return page;
  }

  /** Its helpers go on writing for a moment after it has ended. */
  async stop() {
    const ended = new Promise((done) => this.process.once("exit", done));
    this.send("Browser.close");
    await ended;
    for (let tries = 0; tries < 50; ++tries) {
      try {
        return rmSync(this.folder, { recursive: true, force: true });
      } catch {
        await new Promise((done) => setTimeout(done, 100));
      }
    }
  }
}

class Page {
  /** What the console said, and every address that was asked for. */
  console = [];
  requests = [];

  constructor(send) {
    this.send = send;
  }

  hear(method, params) {
    if (method === "Runtime.consoleAPICalled")
      this.console.push(params.args.map((a) => a.value ?? a.description).join(" "));
    if (method === "Runtime.exceptionThrown")
      this.console.push(params.exceptionDetails.exception?.description ?? params.exceptionDetails.text);
    if (method === "Log.entryAdded") this.console.push(params.entry.text);
    if (method === "Network.requestWillBeSent") this.requests.push(params.request.url);
    if (method === "Page.loadEventFired") this.loaded?.();
  }

  async go(url) {
    const loaded = new Promise((done) => (this.loaded = done));
    await this.send("Page.navigate", { url });
    await loaded;
    await this.frame();
  }

  resize(width, height) {
    return this.send("Emulation.setDeviceMetricsOverride", {
      width,
      height,
      deviceScaleFactor: 1,
      mobile: width < 600,
    });
  }

  async evaluate(expression) {
    const { result, exceptionDetails } = await this.send("Runtime.evaluate", {
      expression,
      awaitPromise: true,
      returnByValue: true,
    });
    if (exceptionDetails) throw new Error(exceptionDetails.exception?.description ?? exceptionDetails.text);
    return result.value;
  }

  /** Until what was asked for is drawn. */
  frame() {
    return this.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done())))");
  }

  async press(key) {
    const text = key.length === 1 ? key : undefined;
    await this.send("Input.dispatchKeyEvent", { type: "keyDown", key, text });
    await this.send("Input.dispatchKeyEvent", { type: "keyUp", key });
    await this.frame();
  }

  async click(x, y) {
    const at = { x, y, button: "left", clickCount: 1 };
    await this.send("Input.dispatchMouseEvent", { type: "mousePressed", ...at });
    await this.send("Input.dispatchMouseEvent", { type: "mouseReleased", ...at });
    await this.frame();
  }

  async clickOn(selector) {
    const { x, y } = await this.evaluate(`(() => {
      const element = document.querySelector(${JSON.stringify(selector)});
      element.scrollIntoView({ block: "center" });
      const box = element.getBoundingClientRect();
      return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    })()`);
    await this.click(x, y);
  }

  /** Clicks a link that saves a file, and returns the file's text. */
  async download(selector) {
    const downloadPath = mkdtempSync(join(tmpdir(), "seedbed-download-"));
    await this.send("Page.setDownloadBehavior", { behavior: "allow", downloadPath });
    const saved = () => readdirSync(downloadPath).find((name) => /\.(svg|csv)$/.test(name));
    for (let tries = 0; !saved() && tries < 500; ++tries) {
      // Chromium ignores more than ten downloads in a second.
      if (tries % 60 === 0 && readdirSync(downloadPath).length === 0) await this.clickOn(selector);
      await new Promise((done) => setTimeout(done, 20));
    }
    if (!saved()) throw new Error(`${selector} has saved no file: ${this.console}`);
    const text = readFileSync(join(downloadPath, saved()), "utf8");
    rmSync(downloadPath, { recursive: true });
    return text;
  }

  async screenshot(path, whole = false) {
    const { data } = await this.send("Page.captureScreenshot", { captureBeyondViewport: whole });
    writeFileSync(path, Buffer.from(data, "base64"));
  }
}
