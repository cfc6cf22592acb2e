export default {
    extends: "stylelint-config-recommended",
    // It compares selectors that never match the same element.
    rules: { "no-descending-specificity": null },
    // These files are older than the check, and this is the only rule that they break.
    overrides: [{ files: ["/**/{banks,dashboard,figures,labs,quiz,workspace}.css"], rules: { "no-duplicate-selectors": null } }],
};
