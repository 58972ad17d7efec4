// A row of the table of limits. `Limits` in src/providers/google/tables/limits.ts describes its members.

const NUMERIC = ['integer', 'int64', 'number'];

/** The members that a field of this type can have. The provider's type of a field may be another than Google's. */
export function fitting(limit, field) {
  const { type } = field.type === 'list' ? field.item : field;
  const keys = [
    'excludes',
    ...(field.type === 'list' ? ['minItems', 'maxItems'] : []),
    ...(NUMERIC.includes(type) ? ['min', 'max'] : []),
    ...(type === 'text' ? ['maxLength', 'pattern', 'form', 'values'] : []),
  ];
  return Object.fromEntries(Object.entries(limit).filter(([key, value]) => keys.includes(key) && value !== undefined));
}

/** The limit that refuses only values which all of these refuse. */
export function widest(limits) {
  const members = Object.keys(limits[0]).flatMap((key) => {
    const values = limits.map((limit) => limit[key]);
    if (values.includes(undefined)) return [];
    if (typeof values[0] === 'number') return [[key, Math[key.startsWith('min') ? 'min' : 'max'](...values)]];
    return values.every((value) => String(value) === String(values[0])) ? [[key, values[0]]] : [];
  });
  return Object.fromEntries(members);
}
