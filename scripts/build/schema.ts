/** The keywords of a JSON Schema that the writers of types read. */
export interface Schema {
  readonly $ref?: string;
  readonly $defs?: Schemas;
  readonly description?: string;
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly then?: Schema;
  readonly pattern?: string;
  readonly items?: Schema;
  readonly properties?: Schemas;
  readonly required?: readonly string[];
  readonly additionalProperties?: Schema | false;
}

export type Schemas = Readonly<Record<string, Schema>>;

/** A part that the types can't do without. */
export function found(schema: Schema | false | undefined, name: string): Schema {
  if (!schema) throw new Error(`The JSON Schemas have no ${name}.`);
  return schema;
}

/** A value as a type. */
export function literal(value: unknown): string {
  return typeof value === 'string' ? `'${value}'` : String(value);
}
