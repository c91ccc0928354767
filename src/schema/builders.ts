import { z } from 'zod/mini';

/** An object whose inferred type is read-only. To extend it, spread its `shape`. */
export const readonlyObject = <Shape extends z.core.$ZodLooseShape>(shape: Shape) =>
  Object.assign(z.readonly(z.object(shape)), { shape });

export const readonlyArray = <Item extends z.ZodMiniType>(item: Item) => z.readonly(z.array(item));

/**
 * Refers to a type that a client accepts from the server without checking it. Never use it for a request. See
 * "Validation and trust" in `docs/developers/server-architecture.md`.
 */
export const trusted = <T>() => z.custom<T>();

/** Refers to a large type that is declared elsewhere, and checks only the listed fields at run time. */
export function outline<T>(fields: { readonly [Key in keyof T]?: z.ZodMiniType }) {
  const schema = z.object(fields);
  return z.custom<T>((value) => schema.safeParse(value).success);
}

/** A title, by language. */
export const titlesSchema = z.readonly(z.record(z.string(), z.string()));
