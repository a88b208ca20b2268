"use strict";
// The one function for each kind of figure on all pages. Those with a counterpart in C++ give the
// same text, which tests/reports/html/browser_test.py checks.

// 4118 as "4,118", as reports::grouped() does.
const grouped = (number) => String(Math.round(number)).replace(/\B(?=(\d{3})+(?!\d))/g, ",");

// "1 record", "2 records", as reports::count_of() does.
const counted = (number, thing) => `${grouped(number)} ${thing}${number === 1 ? "" : "s"}`;

// A measured value that can be small, such as a rate: "0.25", "12.5", "1,274".
const measured = (value) => (value < 100 ? String(+value.toPrecision(3)) : grouped(value));

// Nanoseconds as "300 us", "28 ms", "1.4 s" or "12 h", as reports::short_duration() does.
function lasting(time) {
  const whole = (unit) => Math.floor(time / unit);
  const tenths = (unit) => (whole(unit / 10) / 10).toFixed(1);
  if (time < 1e6) return `${whole(1e3)} us`;
  if (time < 1e9) return `${time < 1e7 ? tenths(1e6) : whole(1e6)} ms`;
  if (time < 7200e9) return `${time < 1e10 ? tenths(1e9) : whole(1e9)} s`;
  return time < 48 * 3600e9 ? `${whole(3600e9)} h` : `${grouped(whole(24 * 3600e9))} days`;
}

const milliseconds = (value) => lasting(Math.round(value * 1e6));

// The time in the trace at which the faults phase starts. All shown times count from there.
let timeZero = 0;

const seconds = (time) => time / 1e9;

// A time of the trace as "2.193 s", as reports::story_time() does. With six digits, it is rounded down
// as in the event log.
function onClock(time, digits = 3) {
  const exact = (time - timeZero) / 10 ** (9 - digits);
  const steps = digits === 6 ? Math.floor(exact) : Math.sign(exact) * Math.round(Math.abs(exact));
  return `${(steps / 10 ** digits).toFixed(digits)}\u00a0s`;
}

// Returns "a, b, c and 4 more".
const firstOf = (texts, most) => texts.slice(0, most).join(", ") +
  (texts.length > most ? ` and ${grouped(texts.length - most)} more` : "");
