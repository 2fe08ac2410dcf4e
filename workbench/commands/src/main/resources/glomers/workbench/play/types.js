// @ts-check
// The types of what the server sends. PageData.java writes it; Position.java and Puzzle.java explain the fields. Browsers never load this file.

/**
 * @typedef {{file: string, line: number}} Line
 * @typedef {{kind: string, text: string, line: Line}} Detail
 * @typedef {{kind: string, move: string, nodes: string[], seconds: string, title: string, details: Detail[], gains: string[], folded: Row[]}} Row
 * @typedef {{src: string, dest: string, sent: number, ended: number, isLost: boolean, isReply: boolean}} Arrow
 * @typedef {{name: string, read: string[] | null, fields: {name: string, text: string, change: string}[]}} NodeState
 * @typedef {{value: string, origin: string, isAcknowledged: boolean}} Value
 * @typedef {{name: string, src: string, dest: string, text: string, line: Line}} InFlight
 * @typedef {{result: string, sentences: string[], caveats: string[]}} Verdict
 * @typedef {{rows: Row[], arrows: Arrow[], nodes: NodeState[], values: Value[], flight: InFlight[], possible: string[], hasTimer: boolean,
 *     exceptions: string[], verdict: Verdict | null}} Position
 * @typedef {{name: string, version: number, isSolution: boolean, problem: string | null, sources: {file: string, text: string}[], headline: string | null, position: Position}} Game
 * @typedef {{value: string, node: string, tries: string | null, rows: Row[]}} Cause
 * @typedef {{lesson: string, cause: string, code: string, remedy: string, chapter: number, section: string, next: string}} Ending
 * @typedef {{title: string, story: string, goal: string, hint: string, methods: string[], ending: Ending, shortest: number, cure: string}} Puzzle
 * @typedef {{launcher: string, command: string, remark: string | null, own: string, titles: string[], number: number, puzzle: Puzzle | null, isFinished: boolean,
 *     cause: Cause | null, rules: {attacks: string[], values: number, drops: number}, moves: string[], errors: string[], others: Record<string, string>, games: Game[]}} Data
 * @typedef {{"valid?": boolean | string, counterexample?: {steps: string[], problem: string}, unfinished?: string, bound: string, coverage: string[]}} Search
 * @typedef {{version?: number, slow?: string, progress?: string, result?: Search, error?: string}} Report one line of a search's response
 * @typedef {{puzzle?: number, moves?: string[], against?: string, replaces?: boolean}} Change what differs in the next address, and whether it replaces this one
 * @typedef {(change: Change) => void} Go
 */

export {};
