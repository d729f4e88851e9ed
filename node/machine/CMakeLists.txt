maitred_room(machine DEPS services legacy generated runtime)
