type KeyOfAny<Union> = Union extends unknown ? keyof Union : never;
type ValueOfAny<Union, Key> = Union extends unknown ? Union[Key & keyof Union] : never;

/** Ends the search in recursive types, such as a level's conditions. An array counts as one level. */
type MaxDepth = 3;

type UndeclaredField<Actual, Declared, Parents extends unknown[] = []> = Parents['length'] extends MaxDepth
  ? never
  : [KeyOfAny<Declared>] extends [never]
    ? never
    : Actual extends readonly (infer Item)[]
      ? UndeclaredField<Item, ValueOfAny<Declared, number>, [...Parents, number]>
      : Actual extends object
        ? {
            [Key in keyof Actual]-?: Key extends KeyOfAny<Declared>
              ? UndeclaredField<Actual[Key], ValueOfAny<Declared, Key>, [...Parents, Key]>
              : Key;
          }[keyof Actual]
        : never;

/**
 * Causes a type error that names each field of `Actual` that `Declared` lacks. TypeScript allows such fields in
 * a callback's result, so it would not notice that an optional field has been renamed.
 */
export type NoUndeclaredFields<Actual, Declared> = [UndeclaredField<Actual, Declared>] extends [never]
  ? unknown
  : { readonly undeclaredField: UndeclaredField<Actual, Declared> };
