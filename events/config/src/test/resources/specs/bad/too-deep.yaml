# expect 1:1: refused: Nesting Depth exceeded max 20; at most 20 levels, and 20 aliases of lists or mappings
cluster: [[[[[[[[[[[[[[[[[[[[[]]]]]]]]]]]]]]]]]]]]]
