// The words of an input's declaration. docs/guides/modules.md and `infra explain` print the descriptions.

export const TYPE_NAMES = ['string', 'number', 'integer', 'boolean', 'array', 'object'] as const;
export type InputType = (typeof TYPE_NAMES)[number];

export const INPUT_KEYS = {
  type: {
    description:
      'Required: `string`, `number`, `integer`, `boolean`, `array` or `object`. Quote a string that looks like a number.',
  },
  description: { description: 'What the input is for.' },
  default: { description: 'Without it, the input is required. `default: null` makes it optional.' },
  enum: { description: 'The allowed values.' },
  minimum: { description: 'The smallest allowed number.' },
  maximum: { description: 'The largest allowed number.' },
  items: { description: "The declaration of an array's elements: `{ type: string }`." },
  properties: { description: "The declarations of an object's keys. Other keys are refused." },
  secret: { description: '`true` makes the value a secret, which infra never prints or stores.' },
  requires: { description: 'Other inputs that must not be `null` if this one has a value: `[billing_account]`.' },
};
