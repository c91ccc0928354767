import type { z } from 'zod';
import { anchorOf, code, codeList, joinBlocks, table, wrapLine } from './markdown.ts';
import {
  type Field,
  listAlternatives,
  listChoices,
  listFields,
  type Shape,
  signatureOf,
  toShape,
} from './schema-shape.ts';
import { describeScalar, findValueName, isGenericDescription } from './value-names.ts';

/** An object, or a union of objects with a `kind`, that has its own table. */
interface Section {
  readonly path: string;
  readonly shape: Shape;
}

const listKinds = (shape: Shape): readonly string[] => listChoices(shape.properties?.['kind'] ?? {});

const kindOf = (shape: Shape): string | undefined => listKinds(shape)[0];

const isUnionOfKinds = (shape: Shape): boolean =>
  shape.oneOf?.every((variant) => kindOf(variant) !== undefined) === true;

const linkTo = (path: string, text: string): string => `[${text}](#${anchorOf(path)})`;

/**
 * Renders the keys of one or more file formats, with a table for each nested object. An object that occurs in
 * several places is listed once. A key or a kind without a description is an error.
 */
export function renderKeyTables(formats: Readonly<Record<string, z.core.$ZodType>>): string {
  const writer = new KeyTableWriter();
  return joinBlocks(
    ...Object.entries(formats).map(([title, schema]) => writer.render(title, toShape(schema))),
  );
}

class KeyTableWriter {
  /** The heading under which each object or kind is listed, by signature. */
  private readonly headings = new Map<string, string>();
  private pending: Section[] = [];

  render(title: string, root: Shape): string {
    this.headings.set(signatureOf(root), title);
    return joinBlocks(`## ${title}`, this.renderWithNested({ path: '', shape: root }));
  }

  private renderWithNested(section: Section): string {
    const nested: Section[] = [];
    this.pending = nested;
    const own = isUnionOfKinds(section.shape) ? this.renderKinds(section) : this.renderKeys(section);
    return joinBlocks(own, ...nested.flatMap((one) => [`### ${code(one.path)}`, this.renderWithNested(one)]));
  }

  private renderKeys({ path, shape }: Section): string {
    const rows = listFields(shape).map((field) => {
      const keyPath = path === '' ? field.key : `${path}.${field.key}`;
      const value = this.describeValue(field.shape, keyPath);
      return [code(field.key), value, describePresence(field), requireDescription(field.shape, keyPath)];
    });
    return table(['Key', 'Value', 'Default', 'Description'], rows);
  }

  private renderKinds({ path, shape }: Section): string {
    const variants = listAlternatives(shape);
    const shared = variants.map((variant) => this.headings.get(signatureOf(variant))).find(Boolean);
    const own = variants.filter((variant) => !this.headings.has(signatureOf(variant)));
    const rows = own.map((variant) => {
      this.headings.set(signatureOf(variant), path);
      const kind = kindOf(variant) ?? '';
      const fields = listFields(variant).filter(({ key }) => key !== 'kind');
      const listed = fields.map((field) => this.describeKindField(field, path)).join('<br>');
      return [
        listKinds(variant).map(code).join(', '),
        requireDescription(variant, `${path}: ${kind}`),
        listed,
      ];
    });
    return joinBlocks(
      shared === undefined
        ? ''
        : wrapLine(`The kinds of ${linkTo(shared, code(shared))} are also valid here.`),
      table(['`kind`', 'Description', 'Fields'], rows),
    );
  }

  private describeKindField(field: Field, path: string): string {
    const { key, shape, isRequired } = field;
    const presence = isRequired
      ? ''
      : `, ${shape.default === undefined ? 'optional' : describeDefault(shape)}`;
    const { description = '' } = shape;
    const summary = `${code(key)} (${this.describeValue(shape, `${path}.${key}`)}${presence})`;
    return description === '' || isGenericDescription(description) ? summary : `${summary}: ${description}`;
  }

  private describeValue(shape: Shape, path: string): string {
    const name = findValueName(shape);
    if (name !== undefined) return name;
    if (shape.properties !== undefined || isUnionOfKinds(shape)) return this.linkToSection({ path, shape });
    const alternatives = listAlternatives(shape);
    if (alternatives.length > 1) return this.describeUnion(alternatives, path);
    if (shape.prefixItems !== undefined)
      return `[${shape.prefixItems.map((item) => this.describeValue(item, path)).join(', ')}]`;
    if (shape.items !== undefined) return `${describeList(shape)}: ${this.describeValue(shape.items, path)}`;
    if (typeof shape.additionalProperties !== 'object') return describeScalar(shape);
    const keys =
      shape.propertyNames?.enum === undefined ? '' : ` from ${describeMapKeys(shape.propertyNames)}`;
    return `map${keys} to ${this.describeValue(shape.additionalProperties, path)}`;
  }

  /** Objects that have a single key each share one table. Other objects are named after their first key. */
  private describeUnion(alternatives: readonly Shape[], path: string): string {
    const objects = alternatives.filter((shape) => shape.properties !== undefined);
    const others = alternatives.filter((shape) => shape.properties === undefined);
    const texts = others.map((shape) => this.describeValue(shape, path));
    if (objects.length > 1 && objects.every((shape) => listFields(shape).length === 1)) {
      const properties = Object.assign({}, ...objects.map((shape) => shape.properties));
      texts.push(this.linkToSection({ path, shape: { properties } }, 'object with one key'));
    } else {
      for (const shape of objects) {
        const name = objects.length === 1 ? '' : (listFields(shape)[0]?.key ?? '');
        texts.push(this.linkToSection({ path: name ? `${path} (${name})` : path, shape }, name || 'object'));
      }
    }
    return texts.join(' or ');
  }

  private linkToSection(section: Section, text = 'object'): string {
    const signature = signatureOf(section.shape);
    if (!this.headings.has(signature)) {
      this.headings.set(signature, section.path);
      this.pending.push(section);
    }
    return linkTo(this.headings.get(signature) ?? '', text);
  }
}

const describeMapKeys = (keys: Shape): string => findValueName(keys) ?? codeList(listChoices(keys));

function describeList({ minItems = 0, maxItems }: Shape): string {
  if (maxItems === undefined) return minItems > 1 ? `list of ${minItems} or more` : 'list';
  return minItems > 0 ? `list of ${minItems} to ${maxItems}` : `list of up to ${maxItems}`;
}

const formatDefault = ({ default: value }: Shape): string =>
  code(typeof value === 'string' && value !== '' ? value : JSON.stringify(value));

const describeDefault = (shape: Shape): string => `default ${formatDefault(shape)}`;

function describePresence({ shape, isRequired }: Field): string {
  if (isRequired) return 'Required';
  return shape.default === undefined ? '' : formatDefault(shape);
}

function requireDescription({ description }: Shape, path: string): string {
  if (description === undefined) throw new Error(`${path} has no description. Add one to its schema.`);
  return description;
}
