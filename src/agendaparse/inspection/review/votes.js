// Finds where a corrected vote contradicts itself. It can still be saved, because minutes do that too.

const SIDES = { ayes: "for", noes: "against", abstentions: "abstaining" };
const WARNINGS = new Map(); // formatted path → { path, note }

function findWarnings() {
  WARNINGS.clear();
  const changed = new Set(savedChanges().map(({ path }) => formatPath(path.slice(0, 6))));
  const motions = changedRecords("minutes", "items").flatMap((minute) => keptPaths([...minute, "motions"]));
  for (const motion of motions.filter((path) => changed.has(formatPath(path)) || !originalValue(path))) {
    const vote = [...motion, "vote"];
    if (!valueAt(vote) || actionAt(vote) === "strike") continue;
    const found = [...turnoutWarnings(vote), ...countWarnings(vote), ...voterWarnings(vote), ...outcomeWarnings(vote)];
    for (const warning of found) WARNINGS.set(formatPath(warning.path), warning);
  }
}

function countWarnings(vote) {
  return Object.entries(SIDES).flatMap(([side, word]) => {
    const path = [...vote, side, "count"];
    const named = keptPaths([...vote, side, "people"]).length;
    const differs = valueAt(path) !== null && named > 0 && named !== valueAt(path);
    return differs ? [{ path, note: `${valueAt(path)} counted ${word}, but ${named} named.` }] : [];
  });
}

// Only a count that the user typed is compared, because the attendance may not have been read in full.
function turnoutWarnings(vote) {
  const counts = Object.keys(SIDES).map((side) => [...vote, side, "count"]);
  const path = counts.find((count) => valueAt(count) && valueAt(count) !== originalValue(count));
  const voted = counts.reduce((sum, count) => sum + (valueAt(count) ?? 0), 0);
  const attendance = keptRecords([...vote.slice(0, 2), "attendance"]);
  const present = attendance.filter(({ status }) => ["present", "virtual"].includes(status)).length;
  return path && present && voted > present ? [{ path, note: `${voted} voted, but ${present} listed as present.` }] : [];
}

function voterWarnings(vote) {
  const voters = Object.keys(SIDES).flatMap((side) => keptPaths([...vote, side, "people"]));
  return voters.flatMap((path) => {
    const { name } = valueAt(path);
    const isTwice = name && voters.some((other) => other.at(-3) !== path.at(-3) && valueAt(other).name === name);
    return isTwice ? [{ path, note: `${name} is named on more than one side.` }] : [];
  });
}

function outcomeWarnings(vote) {
  const path = [...vote.slice(0, -1), "outcome"];
  const votesOf = (side) => valueAt([...vote, side, "count"]) ?? (keptPaths([...vote, side, "people"]).length || null);
  const [ayes, noes] = ["ayes", "noes"].map(votesOf);
  if ([valueAt(path), ayes, noes].includes(null) || ayes === noes) return [];
  const differs = valueAt(path) !== (ayes > noes ? "carried" : "lost");
  return differs ? [{ path, note: `The outcome is ${spaced(valueAt(path))}, but ${ayes} voted for and ${noes} against.` }] : [];
}
