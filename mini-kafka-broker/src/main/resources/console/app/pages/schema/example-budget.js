// @ts-check

const MOST_VALUES = 2000;

/** Types that refer to each other can make an example of any size. The result throws when it has been called too often. */
export function newBudget() {
    let left = MOST_VALUES;
    return () => {
        if (left-- === 0) throw new Error(`The example has more than ${MOST_VALUES} values`);
    };
}
