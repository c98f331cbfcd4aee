// Reads dates, times and names as people type them. The browser's own inputs for dates and times are not used, because
// they follow its language, and turn a day of 32 into 31 without a word.

const MONTHS = "january february march april may june july august september october november december".split(" ");
const DAY_FIRST = [
  /^(\d\d)(\d\d)(\d{4})$/,
  /^(\d\d?)[\s./-]+(\d\d?)[\s./-]+(\d{4})$/,
  /^(?:[a-z]+,? )?(\d\d?)(?:st|nd|rd|th)?(?: of )?[\s./-]*([a-z]{3,})[\s.,/-]*(\d{4})$/,
];

// "10/1/2025", "10012025" or "10th Jan 2025" → "2025-01-10". Any other text is returned as it is.
function typedDate(text) {
  const [, day, month, year] = DAY_FIRST.map((form) => text.toLowerCase().match(form)).find(Boolean) ?? [];
  if (!day) return text;
  const number = /\d/.test(month) ? month : MONTHS.findIndex((name) => name.startsWith(month)) + 1;
  return `${year}-${twoDigits(number)}-${twoDigits(day)}`;
}

// "19:30", "1930" or "7.30 pm" → "19:30". Any other text is returned as it is.
function typedTime(text) {
  const [, hour, minute, half] = text.toLowerCase().match(/^(\d\d?)(?:[:.]?(\d\d))? ?(?:([ap])\.?m\.?)?$/) ?? [];
  if (!half) return minute ? `${twoDigits(hour)}:${minute}` : text;
  return hour < 1 || hour > 12 ? text : `${twoDigits((hour % 12) + (half === "p" ? 12 : 0))}:${minute ?? "00"}`;
}

function formatTime(time) {
  const [hour, minute] = time.split(":");
  return `${hour % 12 || 12}.${minute} ${hour < 12 ? "am" : "pm"}`;
}

function twoDigits(number) {
  return String(number).padStart(2, "0");
}

// "Cllr. Ann Ash OBE" → its `name`, with its `office` and `post_nominals` if it has them.
// Those of `known`, the person as parsed, count too, although the lists of offices and letters may lack them.
function typedName(text, known = null) {
  const offices = [...DATA.offices, known?.office?.toLowerCase().replace(/\.$/, "")];
  const allLetters = [...DATA.letters, ...(known?.post_nominals ?? [])];
  const spaceAfter = (whole, word) => (offices.includes(word.toLowerCase()) ? `${whole} ` : whole); // "Cllr.Ash"
  const words = text.trim().replace(/^(\p{L}+)\.(?=\S)/u, spaceAfter).split(/\s+/);
  const isOffice = (count) => offices.includes(words.slice(0, count).join(" ").toLowerCase().replace(/\.$/, ""));
  const start = [...words.keys()].findLast(isOffice) ?? 0;
  const last = words.findLastIndex((word) => !allLetters.includes(word.replace(/,$/, "")));
  const end = Math.max(start, last) + 1;
  const letters = words.slice(end).map((word) => word.replace(/,$/, ""));
  return {
    name: words.slice(start, end).join(" ").replace(/,$/, ""),
    ...(start > 0 && { office: words.slice(0, start).join(" ") }),
    ...(letters.length > 0 && { post_nominals: letters }),
  };
}
