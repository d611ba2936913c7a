// The built page in the system's Chromium. `make test-all STAGES=e2e` installs what is missing, then runs this.

import { defineConfig } from "@playwright/test";
import { tierFilters } from "../tier.mjs";

const { include, exclude } = tierFilters();

export default defineConfig({
  testDir: "specs",
  outputDir: "output",
  fullyParallel: true,
  // A page waits now and then; three keep two processors busy.
  workers: 3,
  projects: [
    // One worker, so that these tests share one Firefox.
    { name: "firefox", grep: include, grepInvert: [/^(?!.*\bFirefox\b)/, ...exclude], workers: 1 },
    { name: "chromium", grep: include, grepInvert: [/\bFirefox\b/, ...exclude] },
  ],
  forbidOnly: Boolean(process.env.CI),
  // A test that passes only sometimes has found a race, in itself or in the product.
  retries: 0,
  reporter: [["list"], ...(process.env.E2E_COMPLETE ? [["./support/complete-reporter.js"]] : [])],
  // Generous, because three workers on two busy cores are slow now and then; a test that hangs still ends.
  timeout: 150_000,
  expect: { timeout: 25_000 },
  use: {
    browserName: "chromium",
    locale: "en-GB",
    // What is stored for a visit without a network would come before what a test changes on the way; the test of that
    // allows it.
    serviceWorkers: "block",
    screenshot: "only-on-failure",
    launchOptions: {
      executablePath: process.env.HEADLESS_SHELL || process.env.CHROMIUM || "/usr/bin/chromium",
      args: [
        // A browser that calls home waits for answers that a closed network never gives.
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-default-apps",
        "--disable-domain-reliability",
        "--disable-sync",
        "--no-first-run",
        "--no-pings",
        // Chromium's sandbox refuses to run as root and in most containers; it sees nothing but our page here.
        "--no-sandbox",
        "--disable-dev-shm-usage",
        // Without a graphics card, emulating one costs more than compositing in software.
        "--disable-gpu",
      ],
    },
  },
});
