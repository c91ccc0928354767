import { formatPortLabel } from '#content';
import type { World } from '#domain';
import { t, translate } from '#i18n';
import * as report from '#report';
import type { FailedPart, Failure, Trial } from '#session';
import { getWording } from '../print/wording.ts';

/** Identifies a failure among those of one world. */
export const getFailureKey = ({ fault, target }: Failure): string => `${fault} ${JSON.stringify(target)}`;

export const describePart = (world: World, part: FailedPart) =>
  report.describePart(world, part, getWording());

export const formatPart = (world: World, part: FailedPart): string =>
  report.formatPart(world, part, getWording());

export const describeResult = (world: World, trial: Trial) =>
  report.describeResult(world, trial, getWording());

/** Names the replaceable parts that a trial also stands for. */
export const describeCovered = ({ covers }: Failure): string | null =>
  covers === undefined
    ? null
    : t('failure-test:part.covers', {
        parts: covers.map((name) => formatPortLabel(name, translate)).join(', '),
      });
