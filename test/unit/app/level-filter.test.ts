import { describe, expect, it } from 'vitest';
import {
  type LevelFilter,
  matchesFilter,
  type SearchableLevel,
} from '../../../src/app/home/course/level-filter.ts';

const level: SearchableLevel = {
  skills: ['quorum', 'diagnosis'],
  labNumber: '6.1',
  searchText: 'Level 05 Quorumdatenträger prüfen A6 Reihe A: Grundlagen',
};

describe('the level filter', () => {
  it.each<[LevelFilter, boolean]>([
    [{ query: '', skill: null }, true],
    [{ query: '  GRUNDLAGEN   quorum ', skill: null }, true],
    [{ query: 'datentrager', skill: null }, true],
    [{ query: 'quorum exchange', skill: null }, false],
    [{ query: 'level 5', skill: null }, true],
    [{ query: 'a6', skill: null }, true],
    [{ query: '6', skill: null }, false],
    [{ query: '6.1', skill: null }, true],
    [{ query: 'quorum 6.1', skill: null }, true],
    [{ query: 'exchange 6.1', skill: null }, false],
    [{ query: '6.10', skill: null }, false],
    [{ query: '5.5', skill: null }, false],
    [{ query: '0', skill: null }, false],
    [{ query: '(quorum*', skill: null }, true],
    [{ query: '', skill: 'quorum' }, true],
    [{ query: 'quorum', skill: 'backup' }, false],
  ])('evaluates %j as %s', (filter, expected) => {
    expect(matchesFilter(level, filter)).toBe(expected);
  });
});
