import { beforeAll, describe, expect, it } from 'vitest';
import {
  currentLanguage,
  formatClock,
  formatDuration,
  formatLanguageName,
  formatNumber,
  formatPercent,
  initI18n,
  loadTranslations,
  negotiateLanguage,
  onLanguageChange,
  setLanguage,
  t,
} from '#i18n';

beforeAll(async () => {
  await initI18n('en');
});

describe('formatters', () => {
  it('shows a clock that wraps at midnight', () => {
    expect(formatClock(0)).toBe('00:00:00');
    expect(formatClock(34_937_999)).toBe('09:42:17');
    expect(formatClock(86_400_000 + 1000)).toBe('00:00:01');
  });

  it('formats durations in their most significant units', () => {
    expect(formatDuration(350)).toBe('350 ms');
    expect(formatDuration(14_000)).toBe('14 s');
    expect(formatDuration(200_000)).toBe('3 min 20 s');
    expect(formatDuration(3_900_000)).toBe('1 h 05 min');
    expect(formatDuration(90_000_000)).toBe('1 d 1 h');
    expect(formatDuration(-14_000)).toBe('−14 s');
  });

  it('never rounds availability up to 100%', () => {
    expect(formatPercent(0.999_96)).toBe('99.99%');
    expect(formatPercent(1)).toBe('100.00%');
    expect(formatPercent(0.9987)).toBe('99.87%');
  });

  it('does not truncate floating-point error', () => {
    expect(formatPercent(0.29, 0)).toBe('29%');
    expect(formatPercent(1 - 0.07, 0)).toBe('93%');
  });

  it('groups digits, pads decimals and omits the sign of zero', () => {
    expect(formatNumber(1_234_567)).toBe('1,234,567');
    expect(formatNumber(-1234.5, 2)).toBe('-1,234.50');
    expect(formatNumber(-0)).toBe('0');
  });

  it('uses the current language', async () => {
    await setLanguage('de');
    expect(formatNumber(1234.5, 1)).toBe('1.234,5');
    expect(formatPercent(0.5, 0)).toMatch(/^50\s%$/);
    expect(formatLanguageName('en')).toBe('Englisch');
    expect(t('ui:button.cancel')).toBe('Abbrechen');
    await setLanguage('en');
  });
});

describe('languages', () => {
  it('selects the first supported language', () => {
    expect(negotiateLanguage(['tlh-KX', 'de-AT', 'en'])).toBe('de');
    expect(negotiateLanguage(['tlh'])).toBe('en');
    expect(negotiateLanguage(['pseudo'])).toBe('en');
  });

  it('applies plural rules, including in the pseudo-locale', async () => {
    expect(t('app:shell.moreMessages', { count: 1 })).toBe('There is 1 more message.');
    expect(t('app:shell.moreMessages', { count: 4 })).toBe('There are 4 more messages.');
    await setLanguage('pseudo');
    expect(t('app:shell.moreMessages', { count: 4 })).toMatch(/^\[.+ 4 .+\]$/);
    await setLanguage('en');
  });

  it('applies the last of two concurrent language changes', async () => {
    await Promise.all([setLanguage('de'), setLanguage('en')]);
    expect(currentLanguage().id).toBe('en');
    expect(t('ui:button.cancel')).toBe('Cancel');
  });

  it('notifies listeners until they unsubscribe', async () => {
    let notifications = 0;
    const stop = onLanguageChange(() => {
      notifications += 1;
    });
    await setLanguage('de');
    expect(notifications).toBeGreaterThan(0);
    stop();
    const before = notifications;
    await setLanguage('en');
    expect(notifications).toBe(before);
  });

  it('loads game translations on demand', async () => {
    await loadTranslations();
    await setLanguage('de');
    await setLanguage('en');
    expect(currentLanguage().tag).toBe('en');
  });
});
