import type { CommandOf, World } from '#domain';
import { getSparesCart, type Part, rows } from '#domain/selectors';
import { t } from '#i18n';
import { formatRemovedPart, formatSpare } from './part-text.ts';

/** Selects a part on the cart: a new one, by size if it is a drive, or one that was removed. */
export type SpareChoice = Pick<CommandOf<'installPart'>, 'sizeGb' | 'removed'>;

export interface SpareOption {
  readonly id: string;
  readonly label: string;
  readonly choice: SpareChoice;
}

/** Lists the sizes of the drives that the arrays were delivered with, smallest first. */
export function listDriveSizes(world: World): readonly number[] {
  const sizes = rows(world, 'device').flatMap(({ bays = [] }) => bays.map(({ sizeGb }) => sizeGb));
  return [...new Set(sizes)].toSorted((a, b) => a - b);
}

export const getSpareOptionId = ({ sizeGb, removed }: SpareChoice): string =>
  removed === undefined ? `new:${sizeGb ?? ''}` : `removed:${removed}`;

export const formatStockCount = (left: number | null): string =>
  left === null ? t('room:parts.plenty') : t('room:parts.left', { left });

/** Lists the parts on the cart that fit a slot, new ones first. It includes drives that are too small. */
export function listSpareOptions(world: World, { kind }: Pick<Part, 'kind'>): readonly SpareOption[] {
  const { stock, removed } = getSparesCart(world);
  const unused = stock
    .filter((entry) => entry.kind === kind && entry.left !== 0)
    .flatMap(({ sizeGb, left }) =>
      (kind === 'drive' && sizeGb === undefined ? listDriveSizes(world) : [sizeGb]).map((size) => ({
        label: t('room:repair.newPart', {
          part: formatSpare({ kind, sizeGb: size }),
          stock: formatStockCount(left),
        }),
        choice: size === undefined ? {} : { sizeGb: size },
      })),
    );
  const used = removed
    .filter((part) => part.kind === kind)
    .map((part) => ({ label: formatRemovedPart(part), choice: { removed: part.label } }));
  return [...unused, ...used]
    .map((option) => ({ ...option, id: getSpareOptionId(option.choice) }))
    .filter(({ id }, index, all) => all.findIndex((other) => other.id === id) === index);
}
