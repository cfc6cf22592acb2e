import js from "@eslint/js";

// A name that nothing defines is found by the type check, which knows the browser's.
export default [
    js.configs.recommended,
    { rules: { "no-undef": "off" } },
    { files: ["labs/**/*.js"], languageOptions: { sourceType: "commonjs" } },
];
