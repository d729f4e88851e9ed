// Edits of a list in a form.
export const replaced = <Row>(rows: Row[], index: number, changes: Partial<Row>) =>
  rows.map((row, position) => (position === index ? { ...row, ...changes } : row));

export const without = <Row>(rows: Row[], index: number) => rows.filter((_, position) => position !== index);

/** With the row at `index` one position earlier. */
export const raised = <Row>(rows: Row[], index: number) => [
  ...rows.slice(0, index - 1),
  ...rows.slice(index - 1, index + 1).reverse(),
  ...rows.slice(index + 1),
];
