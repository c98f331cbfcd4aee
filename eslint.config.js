// The review page joins its scripts into one, so each may use what the others declare at their top level.

import { globSync, readFileSync } from "node:fs";
import js from "@eslint/js";
import globals from "globals";

const SCRIPTS = globSync("src/agendaparse/inspection/review/*.js").map((path) => path.replaceAll("\\", "/"));
const DECLARATION = /^(?:async )?(const|let|function) (\w+)/gm;

function declaredIn(script) {
  const declarations = [...readFileSync(script, "utf8").matchAll(DECLARATION)];
  return declarations.map(([, keyword, name]) => [name, keyword === "let" ? "writable" : "readonly"]);
}

export default SCRIPTS.map((script) => {
  const shared = Object.fromEntries(SCRIPTS.filter((other) => other !== script).flatMap(declaredIn));
  return {
    files: [script],
    languageOptions: {
      sourceType: "script",
      parserOptions: { ecmaFeatures: { impliedStrict: true } },
      globals: { ...globals.browser, ...shared },
    },
    rules: {
      ...js.configs.recommended.rules,
      eqeqeq: "error",
      "no-unused-vars": ["error", { vars: "local", ignoreRestSiblings: true }],
      "no-var": "error",
    },
  };
});
