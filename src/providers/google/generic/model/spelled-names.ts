import { isMap, textAt, type Value, type ValueObject } from '../../../../core/values/value.ts';
import { locationIn, projectOf, regionOf, relativeName } from '../../tables/names.ts';

// Many fields refer to a resource by something other than its name. In the templates, `{project}`, `{region}`
// and `{zone}` are those of the resource that refers. A name that no step declares has no effect.

type TextSpelling = readonly [text: RegExp, ...templates: string[]];

/** The ways in which fields refer to one service's resources. */
export interface References {
  /** Forms of reference that mean the same in every field. */
  readonly byText?: readonly TextSpelling[];
  /** Fields that take a bare id, by the end of their path. */
  readonly byField?: readonly (readonly [path: RegExp, collection: string])[];
  /** Objects that name a resource by several members, keyed by a member that only such an object has. */
  readonly byMembers?: Readonly<Record<string, string>>;
  /** Fields whose string is a program, such as a query. */
  readonly inCode?: { readonly fields: RegExp; readonly namesIn: (code: string) => readonly string[] };
}

const WITHOUT_PROJECT: TextSpelling = [/^(?:zones|regions|locations)\/.+/, 'projects/{project}/$&'];

type NameParts = Readonly<Record<string, string>>;

/** The forms of reference of all services. */
export class SpelledNames {
  readonly #byText;
  readonly #byField;
  readonly #byMembers;
  readonly #inCode;

  constructor(all: readonly References[]) {
    this.#byText = [WITHOUT_PROJECT, ...all.flatMap(({ byText = [] }) => byText)].map(([pattern, ...templates]) => ({
      pattern,
      templates,
    }));
    this.#byField = all.flatMap(({ byField = [] }) => byField);
    this.#byMembers = all.flatMap(({ byMembers = {} }) => Object.entries(byMembers));
    this.#inCode = all.flatMap(({ inCode }) => inCode ?? []);
  }

  /** The relative names of the resources that the fields of the resource `name` refer to in another form. */
  in(fields: ValueObject, name: string): string[] {
    return this.#namesIn(fields, '', { project: projectOf(name), zone: locationIn(name) });
  }

  #namesIn(value: Value, path: string, outer: NameParts): string[] {
    if (typeof value === 'string') return this.#templatesOf(value, path).map((template) => filled(template, outer));
    if (Array.isArray(value)) return value.flatMap((item) => this.#namesIn(item, path, outer));
    if (!isMap(value)) return [];
    const place = placeOf(value, outer);
    const whole = this.#byMembers.filter(([member]) => member in value);
    return [
      ...whole.map(([, template]) => filled(template, { ...value, ...place })),
      ...Object.entries(value).flatMap(([key, item]) => this.#namesIn(item, `${path}.${key}`, place)),
    ];
  }

  #templatesOf(text: string, path: string): readonly string[] {
    const code = this.#inCode.find(({ fields }) => fields.test(path));
    if (code !== undefined) return code.namesIn(text);
    const [, project = '{project}', id] = /^(?:([\w-]+):)?([\w-]+)$/.exec(text) ?? [];
    const collections = id === undefined ? [] : this.#byField.filter(([field]) => field.test(path));
    if (collections.length > 0) return collections.map(([, collection]) => `projects/${project}/${collection}/${id}`);
    const name = relativeName(text);
    const names: string[] = [];
    for (const { pattern, templates } of this.#byText) {
      // A link to a bucket object is recognised by its host, which the relative name has lost.
      const found = (pattern.exec(name) ?? (name === text ? null : pattern.exec(text)))?.[0];
      if (found !== undefined) names.push(...templates.map((template) => found.replace(pattern, template)));
    }
    return names;
  }
}

/** An object may name the project or region of the ids in it. */
function placeOf(object: ValueObject, outer: NameParts): NameParts {
  const projectId = textAt(object, 'projectId');
  const zone = textAt(object, 'region') || textAt(object, 'location') || textAt(outer, 'zone');
  const project = /^[a-z]/.test(projectId) ? projectId : textAt(outer, 'project');
  return { project, zone, region: regionOf(zone) };
}

function filled(template: string, values: ValueObject): string {
  return template.replace(/\{(\w+)\}/g, (_, key: string) => textAt(values, key));
}
